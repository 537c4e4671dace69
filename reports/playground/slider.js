/* SPDX-License-Identifier: MIT
 *
 * slider.js - a slider that changes one number in the text.
 */

const SLIDER_STEPS = 60;

/** A round step that puts the value in the first third of the slider. @param {number} value @param {string} unit @returns {number} */
function sliderStep(value, unit) {
  const least = 3 * (value || (unit === "ns" ? 2 * NS_PER_S : 1)) / SLIDER_STEPS;
  if (unit === "ns" && least > 10 * NS_PER_S)
    return NS_PER_S * ([15, 30, 60, 120, 300, 600, 1800].find(s => s * NS_PER_S >= least) || 3600 * Math.ceil(least / rewrite.units.h));
  const power = Math.max(1, 10 ** Math.floor(Math.log10(least)));
  return power * [1, 2, 5, 10].find(times => times * power >= least);
}

class AmountSlider {
  /** @param {Amount} amount */
  constructor(amount) {
    const kind = rewrite.faultKind(amount.before), id = "slider-" + amount.line;
    const size = { wall: "large a jump of the clock", clock: "large an error of the clock", slow: "slow a service", duplicate: "late a duplicate" };
    this.amount = amount;
    /** @type {number[]} */
    this.values = [];
    /** The value that this slider wrote last. Any other value was typed, and gets a new range. */
    this.written = NaN;
    /** True during one drag or one visit by keyboard, which is one undo step. */
    this.moving = false;
    /** True while this slider changes the text. */
    this.writing = false;
    this.element = made(null, "div", { class: "slider" });
    const head = made(this.element, "p", {}), name = made(head, "label", { for: id });
    made(name, "b", {}, amount.param ? `What if ${amount.param} changes? ` : `How ${size[kind] || "long a " + kind} is still safe? `);
    made(name, "span", { class: "mono soft" }, amount.before.trimStart());
    this.output = made(name, "b", { class: "mono", "aria-hidden": "true" });
    if (!amount.param) button(head, { class: "link", "aria-label": "Remove the fault in line " + amount.line }, "Remove", () => this.remove());
    this.input = made(this.element, "input", { id, type: "range", min: 0, "aria-describedby": id + "-strip" });
    this.strip = new VerdictStrip(this.element, id + "-strip");
    this.input.addEventListener("input", () => this.move());
    for (const type of ["pointerdown", "blur"]) this.input.addEventListener(type, () => (this.moving = false));
  }

  /** @param {Amount} amount */
  show(amount) {
    this.amount = amount;
    if (amount.value !== this.written) {
      const step = sliderStep(amount.value, amount.unit), steps = amount.unit ? SLIDER_STEPS : Math.min(SLIDER_STEPS, Math.max(10, 3 * amount.value));
      this.values = [...new Set([amount.value, ...Array.from({ length: steps }, (_, i) => (i + 1) * step)])].sort((a, b) => a - b);
      this.input.max = this.values.length - 1;
      this.written = amount.value;
    }
    this.showValue();
    this.strip.ask(amount, this.values);
  }

  /** @returns {void} */
  showValue() {
    this.input.value = this.values.indexOf(this.written);
    this.output.textContent = rewrite.word(this.amount, this.written);
    this.input.setAttribute("aria-valuetext", this.output.textContent);
  }

  /** @returns {void} */
  move() {
    const value = this.values[this.input.value], label = "move " + (this.amount.param || "a slider");
    this.writing = true;
    if (controls.edit(rewrite.set(app.text, this.amount, value), label, this.moving)) this.written = value;
    this.writing = false;
    this.moving = true;
    this.input.focus({ preventScroll: true }); /* a finger does not give the focus */
    this.showValue();
  }

  /** @returns {void} */
  remove() {
    if (!picture.canEdit()) return;
    app.edit(rewrite.replaceLine(app.text, this.amount.line), "remove a fault");
    app.say(`Removed line ${this.amount.line}.`);
    byId("add-fault").focus();
  }
}
