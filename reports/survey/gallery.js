/* SPDX-License-Identifier: MIT
 *
 * gallery.js - finds files and failures in the gallery. Without scripts, the page only lacks the field for that.
 */
(() => {
  "use strict";
  const find = document.querySelector("input");
  const cards = [...document.querySelectorAll(".card")];

  /* The words in a picture do not count: most pictures have a "crash" or a "lock". */
  function matches(card, file, words) {
    const name = file.querySelector("a, button");
    const text = [card.querySelector(".verdict b").textContent, name.textContent, name.title].join(" ").toLowerCase();
    return words.every(word => text.includes(word));
  }

  function filter() {
    const words = find.value.toLowerCase().split(/\s+/).filter(word => word !== "");
    for (const card of cards) {
      const rows = [...card.querySelectorAll("li")], more = card.querySelector("details");
      for (const row of rows) row.hidden = !matches(card, row, words);
      const isFound = rows.length > 0 ? rows.some(row => !row.hidden) : matches(card, card, words);
      card.toggleAttribute("hidden", !isFound);
      if (more) more.open = more.querySelector("summary").hidden = words.length > 0;
    }
    const isAnyFound = cards.some(card => !card.hasAttribute("hidden"));
    document.getElementById("found").textContent = isAnyFound ? "" : "Nothing matches. Try fewer words.";
  }

  find.hidden = false;
  find.addEventListener("input", filter);
})();
