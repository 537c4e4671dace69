/* SPDX-License-Identifier: MIT
 *
 * fault_menu.js - the menu "What goes wrong?". It also lets you choose who and when, for keys and for a tap that missed.
 */

const faultMenu = {
  /** @type {HTMLDialogElement} */
  dialog: null,
  /** @type {HTMLSelectElement} */
  who: null,
  /** @type {HTMLSelectElement} */
  when: null,
  /** @type {FaultMoment[]} The options of `when`. */
  moments: [],

  /** @returns {void} */
  build() {
    const dialog = made(document.body, "dialog", { id: "fault-menu", "aria-labelledby": "fault-title" });
    const inside = made(dialog, "div", {}), head = made(inside, "p", {}), place = made(inside, "p", {});
    made(head, "b", { id: "fault-title" }, "What goes wrong?");
    button(head, { class: "link" }, "Cancel", () => dialog.close());
    const who = made(place, "select", { id: "fault-who", "aria-label": "Who" });
    const when = made(place, "select", { id: "fault-when", "aria-label": "When" });
    made(inside, "div", { id: "fault-choices", role: "group" }).addEventListener("keydown", faultMenu.onArrow);
    made(inside, "code", { id: "fault-line", class: "mono soft" });
    who.addEventListener("change", () => faultMenu.listMoments(faultChoices.atTime(faultMenu.moments[when.selectedIndex].at)));
    when.addEventListener("change", faultMenu.listChoices);
    dialog.addEventListener("click", event => event.target === dialog && dialog.close());
    dialog.addEventListener("close", () => dialog.open || byId("fault-spot")?.remove());
    app.onText(() => dialog.close());
    Object.assign(faultMenu, { dialog, who, when });
  },

  /** @param {KeyboardEvent} event */
  onArrow(event) {
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key], buttons = [...byId("fault-choices").querySelectorAll("button")];
    if (!by) return;
    event.preventDefault();
    buttons[(buttons.findIndex(each => each === event.target) + by + buttons.length) % buttons.length].focus();
  },

  /** A dot comes first, then a lane's line, then an arrow. @param {DrawnPanel} p @param {MouseEvent} click */
  openAtClick(p, click) {
    const [x, y] = pointOf(p, click), [along, across] = p.geo.xy(x, y);
    const lane = p.pic.lanes.find(each => across < each.to) || p.pic.lanes[p.pic.lanes.length - 1];
    if (!lane) return;
    const events = (pointNear(p, x, y)?.events || []).map(i => p.run.events[i]).filter(each => each[1] >= 0);
    const event = events.filter(each => each[8].startsWith("before ")).pop() || events[0];
    const message = Math.abs(across - lane.line) > 10 && faultMenu.messageNear(p, x, y);
    const time = faultChoices.roundest(p.geo.time(along - 5), p.geo.time(along + 5));
    if (event) faultMenu.open(event[1], faultChoices.atEvent(event));
    else if (message) faultMenu.open(message.from, faultChoices.atMessage(p.run, message));
    else faultMenu.open(lane.members[0], faultChoices.atTime(time));
  },

  /** @param {DrawnPanel} p @param {number} x @param {number} y @returns {any} */
  messageNear(p, x, y) {
    let nearest = null, least = 8;
    for (const { m, ends: [x1, y1, x2, y2] } of p.messages) {
      const dx = x2 - x1, dy = y2 - y1, part = Math.max(0, Math.min(1, ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy)));
      const distance = Math.hypot(x1 + part * dx - x, y1 + part * dy - y);
      if (distance < least) [nearest, least] = [m, distance];
    }
    return nearest;
  },

  /** If no moment is chosen, the menu offers the first piece of work. @returns {void} */
  openAtPlayhead() {
    const run = current(), work = run.events.find(each => ["works", "writes", "effects"].includes(each[2]));
    const event = look.whole ? work || run.events[0] : run.events[look.chosen];
    if (event?.[1] >= 0) faultMenu.open(event[1], faultChoices.atEvent(event));
    else faultMenu.open(run.lanes.findIndex(lane => lane.kind === "client"), faultChoices.atTime(look.t));
  },

  /** @param {number} lane @param {FaultMoment} moment */
  open(lane, moment) {
    if (!picture.canEdit()) return;
    if (!faultMenu.dialog) faultMenu.build();
    const { dialog, who } = faultMenu;
    stop();
    hideTip();
    /* The lane of a quorum lock is no process. Its voters follow it. */
    who.replaceChildren(...current().lanes.flatMap((each, i) => (each.machine < 0 ? [] : [new Option(each.name, i)])));
    if (!who.length) return app.say("Nothing can go wrong yet. Add a node with a program first.");
    /* A lock that a protocol implements stands for its table, which the picture may hide. */
    const { lanes } = current(), table = lanes.findIndex(each => each.hidden && each.name.startsWith(lanes[lane]?.name + "."));
    who.selectedIndex = Math.max(0, [...who.options].findIndex(option => Number(option.value) >= Math.max(lane, table)));
    faultMenu.listMoments(moment);
    byId("fault-spot").scrollIntoView({ block: "nearest", inline: "nearest" });
    dialog.showModal();
    faultMenu.place();
    const buttons = [...byId("fault-choices").querySelectorAll("button")];
    (buttons.find(each => moment.message && each.textContent.startsWith("Delay")) || buttons[0]).focus();
  },

  /** Beside the chosen spot if there is room, else below or above it. @returns {void} */
  place() {
    const spot = byId("fault-spot").getBoundingClientRect(), { offsetWidth: width, offsetHeight: height, style } = faultMenu.dialog;
    const left = spot.right + width + 24 < innerWidth ? spot.right + 6 : spot.left - width - 6;
    const top = left >= 8 || spot.bottom + height + 12 < innerHeight ? spot.bottom + 4 : spot.top - height - 4;
    style.left = Math.max(8, left) + "px";
    style.top = Math.max(8, Math.min(top, innerHeight - height - 8)) + "px";
  },

  /** @param {FaultMoment} chosen */
  listMoments(chosen) {
    const all = [...faultChoices.moments(current(), Number(faultMenu.who.value)), chosen];
    faultMenu.moments = [...new Map(all.map(each => [each.when, each])).values()].sort((a, b) => a.at - b.at);
    faultMenu.when.replaceChildren(...faultMenu.moments.map(each => new Option(each.when, each.when, false, each === chosen)));
    faultMenu.listChoices();
  },

  /** @returns {void} */
  listChoices() {
    const lane = Number(faultMenu.who.value), moment = faultMenu.moments[faultMenu.when.selectedIndex];
    const list = removeAll(byId("fault-choices")), choices = faultChoices.all(current(), lane, moment), p = panels[0];
    list.setAttribute("aria-label", `${current().lanes[lane].name}, ${moment.when}`);
    for (const choice of choices) {
      const item = button(list, { "aria-describedby": "fault-line" }, choice.label, () => faultMenu.add(choice));
      for (const type of ["focus", "mousemove"]) item.addEventListener(type, () => faultMenu.preview(choice));
    }
    faultMenu.preview(choices[0]);
    const [cx, cy] = p.geo.xy(p.inView(moment.at), lineOf(p, lane)?.line ?? p.lanesFrom);
    fill(byId("fault-spot") || drawn(p.svg, "circle", { id: "fault-spot", class: "chosen", r: 9 }), null, { cx, cy });
    if (faultMenu.dialog.open) faultMenu.place();
  },

  /** @param {FaultChoice} choice */
  preview({ moment, fault }) {
    byId("fault-line").textContent = `${moment.when}: ${fault}`;
  },

  /** @param {FaultChoice} choice @returns {Promise<void>} */
  async add(choice) {
    const { text, caseName } = app;
    faultMenu.dialog.close();
    try {
      const { line, run } = await faultChoices.tryOut(text, caseName, choice);
      if (text !== app.text) return;
      app.edit(rewrite.addFault(text, line), "add a fault");
      app.say(`Added \u201c${line}\u201d. Case ${caseName} ${verdictText(run)}.`);
    } catch (error) {
      app.say(`Cannot add \u201c${choice.fault}\u201d: ${error.message}`);
    }
  },
};
