/* SPDX-License-Identifier: MIT
 *
 * controls.js - a slider for each fault and each parameter, and a switch for each safeguard.
 *
 * Elements are kept from one result to the next, because one of them may have the focus or be dragged.
 */

const controls = {
  /** @type {Map<string, AmountSlider>} */
  sliders: new Map(),
  /** The text after the last change by a control. Such a change moves no line, so the next need not wait for its result. */
  text: "",
  sampling: new AbortController(),

  /** @returns {void} */
  update() {
    if (!byId("sliders")) {
      made(byId("controls"), "div", { id: "sliders" });
      made(byId("controls"), "fieldset", { id: "switches" });
    }
    controls.text = app.text;
    controls.updateSliders();
    controls.updateSwitches();
  },

  /** @param {string} text @param {string} label @param {boolean} [join] @returns {boolean} whether it was done */
  edit(text, label, join) {
    if (app.text !== controls.text && !picture.canEdit()) return false;
    controls.text = text;
    app.say("");
    app.edit(text, label, join);
    return true;
  },

  /** The sizes of the faults that happen in this case, then the parameters. @returns {Amount[]} */
  amounts() {
    const lines = [...new Set(current().events.map(event => event[5]))].sort((a, b) => a - b);
    /* A slider that moved its fault out of the run must stay, so that it can be moved back. */
    const inUse = [...controls.sliders.values()].filter(each => each.input === document.activeElement).map(each => each.amount.line);
    return [...[...lines, ...inUse].flatMap(line => rewrite.faultSize(app.text, line, []) || []), ...picture.params];
  },

  /** @returns {void} */
  updateSliders() {
    const amounts = new Map(controls.amounts().map(each => [`${each.line} ${each.before} ${each.unit}`, each])), list = byId("sliders");
    for (const [key, slider] of controls.sliders) if (!amounts.has(key)) slider.element.remove();
    controls.sliders = new Map([...amounts].map(([key, amount], i) => {
      const slider = controls.sliders.get(key) || new AmountSlider(amount);
      if (!slider.element.isConnected) list.insertBefore(slider.element, list.children[i] || null);
      slider.show(amount);
      return [key, slider];
    }));
    controls.sampling.abort();
    controls.sampling = new AbortController();
    setTimeout(controls.sample, 200, controls.sampling.signal);
  },

  /** The table comes before the searches of the strips. @param {AbortSignal} signal @returns {Promise<void>} */
  async sample(signal) {
    const strips = [...controls.sliders.values()].map(slider => slider.strip);
    for (const strip of strips) await strip.play(signal);
    await faultTable.done;
    if (lesson.isAsking()) return;
    for (const strip of strips) await strip.search(signal);
  },

  /** A strip is not true for a new text, unless only its own slider has moved. @returns {void} */
  dropStrips() {
    controls.sampling.abort();
    for (const slider of controls.sliders.values()) if (!slider.writing) slider.strip.cover();
  },

  /** @returns {void} */
  start() {
    app.onText(controls.dropStrips);
  },

  /** @returns {void} */
  updateSwitches() {
    const group = byId("switches"), { safeguards } = app.result, key = [data.title, app.caseName, ...safeguards.map(each => each.name + each.text)].join();
    group.hidden = !safeguards.length;
    if (group.dataset.key !== key) {
      const focused = group.querySelector(":focus")?.id;
      controls.buildSwitches(removeAll(group), safeguards);
      byId(focused)?.focus();
    }
    group.dataset.key = key;
    for (const { name, on } of safeguards) Object.assign(byId("switch-" + name), { checked: on });
    fill(group.querySelector("legend span"), null, { class: isBad(current()) ? "violates" : "holds" }, verdictText(current()));
  },

  /** The story is about the safeguards that some case lacks, so the others are folded. @param {HTMLElement} group @param {Safeguard[]} safeguards */
  buildSwitches(group, safeguards) {
    made(made(group, "legend", {}, `Safeguards in case ${app.caseName} `), "span", {});
    const first = made(group, "div", {}), more = made(group, "details", {}), summary = made(more, "summary", {}), rest = made(more, "div", {});
    for (const each of safeguards) controls.addSwitch(data.cases.some(run => run.without.includes(each.name)) ? first : rest, each);
    summary.textContent = first.firstChild ? "More safeguards" : "All safeguards";
    Object.assign(more, { hidden: !rest.firstChild, open: !first.firstChild });
  },

  /** @param {HTMLElement} group @param {Safeguard} safeguard */
  addSwitch(group, { name, text }) {
    const item = made(group, "label", {}), id = "switch-" + name;
    const input = made(item, "input", { id, type: "checkbox", role: "switch", "aria-label": name, "aria-describedby": "about-" + id });
    made(item, "b", {}, name);
    made(item, "small", { id: "about-" + id, class: "soft" }, text);
    input.addEventListener("change", () => {
      const safeguard = app.result.safeguards.find(each => each.name === name);
      const changed = rewrite.safeguard(app.text, app.caseName, safeguard, input.checked);
      if (changed === app.text) app.say(`Write a line such as "case ${app.caseName}" first. The switch changes that line.`);
      if (changed === app.text || !controls.edit(changed, "switch " + name)) input.checked = !input.checked;
    });
  },
};
