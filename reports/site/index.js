/* SPDX-License-Identifier: MIT
 *
 * index.js - filters for the list of scenarios. All there is to choose from stands in the rows' own data-* attributes and
 * in the sections' headings; a choice is kept in the link (#gate=store-token&folder=seeds), so that it can be sent.
 */
(() => {
  "use strict";
  const begun = performance.now();
  const FILTERS = [["folder", "Folder"], ["gate", "Safeguard"], ["verdict", "Verdict"], ["system", "System"]];
  const form = document.getElementById("filters"), shown = document.getElementById("shown");
  const list = document.getElementById("list"), find = document.getElementById("find");
  const rows = [...document.querySelectorAll("tbody tr")];

  /* What each page of runs is found by: its row in the list, and for a lesson also its title and introduction. */
  const pageOf = e => e.dataset.run || e.querySelector("a").getAttribute("href");
  const about = new Map(rows.map(row => [pageOf(row), row.textContent]));
  for (const item of document.querySelectorAll("[data-run]"))
    about.set(pageOf(item), [about.get(pageOf(item)), item.textContent, item.lastChild.content.textContent].join(" "));

  function element(name, parent, text) {
    const e = parent.appendChild(document.createElement(name));
    if (text !== undefined) e.textContent = text;
    return e;
  }

  function values(row, key) {
    if (key === "folder") return [row.closest("section").querySelector("h3").textContent];
    return row.dataset[key].split(", ").filter(v => v !== "");
  }

  /* Every value of a key with the number of rows that have it, in the order of the alphabet. */
  function counted(key) {
    const count = new Map();
    for (const row of rows) for (const v of values(row, key)) count.set(v, (count.get(v) || 0) + 1);
    return [...count].sort((a, b) => a[0] < b[0] ? -1 : 1);
  }

  function choice([key, name]) {
    const label = element("label", form, name), select = element("select", label);
    select.name = key;
    element("option", select, "all").value = "";
    for (const [value, n] of counted(key)) element("option", select, `${value} (${n})`).value = value;
  }

  function search() {
    const label = element("label", form, "Search"), input = element("input", label);
    input.name = "words";
    input.type = "search";
  }

  function fits(row) {
    const words = form.elements.words.value.toLowerCase().split(/\s+/);
    const text = about.get(pageOf(row)).toLowerCase();
    return words.every(w => text.includes(w)) &&
      FILTERS.every(([key]) => form.elements[key].value === "" || values(row, key).includes(form.elements[key].value));
  }

  function filter() {
    let n = 0;
    for (const row of rows) {
      row.hidden = !fits(row);
      n += row.hidden ? 0 : 1;
    }
    for (const section of document.querySelectorAll("#list section"))
      section.hidden = section.querySelector("tbody tr:not([hidden])") === null;
    shown.textContent = n === rows.length ? "" : `${n} of ${rows.length} scenarios shown`;
  }

  function keep() {
    const link = new URLSearchParams();
    for (const e of form.elements) if (e.name && e.value !== "") link.set(e.name, e.value);
    history.replaceState(null, "", "#" + link);
  }

  function fromLink() {
    const link = new URLSearchParams(location.hash.slice(1));
    for (const e of form.elements) if (e.name) e.value = link.get(e.name) || "";
    for (const e of form.elements) if (e.tagName === "SELECT" && e.selectedIndex < 0) e.value = "";
    if ([...form.elements].some(e => e.name && e.value)) {
      list.open = true;
      list.scrollIntoView();
    }
    filter();
  }

  /* An incident is also found by its system. */
  function findIncidents() {
    const words = find.value.toLowerCase().split(/\s+/);
    for (const system of document.querySelectorAll(".systems section")) {
      for (const item of system.querySelectorAll("li")) {
        const text = (system.firstChild.textContent + " " + about.get(pageOf(item))).toLowerCase();
        item.hidden = !words.every(w => text.includes(w));
      }
      system.hidden = !system.querySelector("li:not([hidden])");
    }
    const any = document.querySelector(".systems section:not([hidden])");
    document.getElementById("found").textContent = any ? "" : "Nothing matches. Try fewer words.";
  }

  if (find) {
    find.hidden = false;
    find.addEventListener("input", findIncidents);
  }
  FILTERS.forEach(choice);
  search();
  element("button", form, "Clear").type = "reset";
  form.hidden = false;
  form.addEventListener("input", () => { filter(); keep(); });
  form.addEventListener("reset", () => setTimeout(() => { filter(); keep(); }));
  form.addEventListener("submit", e => e.preventDefault());
  addEventListener("hashchange", fromLink);
  fromLink();
  document.documentElement.dataset.drawn = String(Math.round(performance.now() - begun));
})();
