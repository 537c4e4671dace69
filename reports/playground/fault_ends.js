/* SPDX-License-Identifier: MIT
 *
 * fault_ends.js - a handle at the end of each pause, crash and cut. Dragging it changes the length in the file.
 *
 * For the keyboard, each of these faults also has a slider (controls.js).
 */

const faultEnds = {
  dragging: false,

  /** @returns {void} */
  draw() {
    if (look.hide) return;
    const p = panels[0];
    for (const bar of p.run.bars) {
      if (!["paused", "suspended", "down"].includes(bar.kind) && bar.lane >= 0) continue;
      const amount = rewrite.faultSize(picture.text, p.run.events[bar.a]?.[5], picture.params);
      /* Faults that overlap are one bar, whose end may belong to another line. */
      if (!amount || bar.to !== Math.min(p.run.end, bar.from + amount.value) || !visible(p, bar.to, bar.to)) continue;
      const across = bar.lane < 0 ? netLine(p) : lineOf(p, bar.lane).line;
      const handle = made(page.plot, "div", { class: "fault-end", title: "Drag to change how long it lasts", "aria-hidden": "true" });
      faultEnds.put(handle, p.geo.xy(p.inView(bar.to), across));
      handle.addEventListener("pointerdown", event => faultEnds.drag(event, bar, amount, across));
    }
  },

  /** @param {HTMLElement} handle @param {number[]} point */
  put(handle, [x, y]) {
    Object.assign(handle.style, { left: x + "px", top: y + "px" });
  },

  /**
   * The length at a place of the axis. Past the old end the axis may have only milliseconds left, so the bar's own scale goes on.
   * @param {DrawnPanel} p @param {any} bar @param {number} old @param {number} along @returns {number}
   */
  lengthAt(p, bar, old, along) {
    const end = p.inView(bar.to), pixels = Math.max(40, end - p.inView(bar.from));
    const length = Math.max(1e6, p.geo.time(along) - bar.from, along > end ? old * (1 + (along - end) / pixels) : 0);
    return Math.abs(along - end) < 3 ? old : faultChoices.roundest(0.98 * length, 1.02 * length);
  },

  /** @param {PointerEvent} down @param {any} bar @param {Amount} amount @param {number} across */
  drag(down, bar, amount, across) {
    if (down.button || faultEnds.dragging || !picture.canEdit()) return;
    const p = panels[0], handle = /** @type {HTMLElement} */ (down.target), text = app.text, ghost = drawn(p.svg, "g", {});
    const from = p.inView(bar.from);
    let edited = false;
    down.preventDefault();
    stop();
    app.say("");
    faultEnds.dragging = true;
    handle.setPointerCapture(down.pointerId);
    handle.onpointermove = event => {
      const along = Math.max(from, p.inView(bar.to) + p.geo.xy(event.clientX - down.clientX, event.clientY - down.clientY)[0]);
      const length = faultEnds.lengthAt(p, bar, amount.value, along), shown = Math.min(along, (p.down ? p.height : p.width) - 30);
      box(p, removeAll(ghost), from, shown, across - 9, across + 9, { class: "fault-ghost", rx: 4 });
      faultEnds.put(handle, p.geo.xy(shown, across));
      handle.dataset.length = rewrite.duration(length);
      app.edit(rewrite.set(text, amount, length), "drag", edited);
      edited = edited || app.text !== text;
    };
    handle.onpointerup = handle.onpointercancel = () => {
      faultEnds.dragging = false;
      handle.onpointermove = null;
      delete handle.dataset.length;
      ghost.remove();
      /* The handle covers a dot, so a plain click is for that dot. */
      handle.onclick = event => edited || faultMenu.openAtClick(p, event);
      if (!edited) return;
      picture.draw();
      picture.update();
    };
  },
};
