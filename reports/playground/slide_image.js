/* SPDX-License-Identifier: MIT
 *
 * slide_image.js - the timeline as a PNG of 16:9, with title, verdict, names and legend. It is the same on any screen size.
 */

const slideImage = {
  width: 1280,
  height: 720,
  margin: 36,
  /** An image cannot use the page's style sheet, so each element takes these along. */
  styles: ["fill", "fill-opacity", "stroke", "stroke-width", "stroke-opacity", "stroke-dasharray", "stroke-linejoin", "opacity",
    "paint-order", "font-family", "font-size", "font-weight"],

  /** Writes one line, smaller if it is long. @param {SVGElement} svg @param {string} text @param {number} y @param {number} size @param {string} colour */
  heading(svg, text, y, size, colour) {
    const { width, margin } = slideImage, fitted = size * Math.min(1, (width - 2 * margin) / widthOf(text, size, 600));
    Object.assign(label(svg, margin, y, text, {}).style, { fontSize: fitted + "px", fontWeight: 600, fill: `var(--${colour})` });
  },

  /** @param {SVGElement} svg @param {DrawnRun} run @param {number} top @param {number} room  its height */
  timeline(svg, run, top, room) {
    const pic = pictureOf(run, look.open), view = viewOf(run), { width, margin } = slideImage;
    const tall = layAcross(pic, false), zoom = Math.min(1.4, room / tall);
    const names = 14 + Math.max(0, ...pic.lanes.map(lane => widthOf(lane.name, 14, 650)));
    const factor = ((width - 2 * margin) / zoom - names - LEFT - TAIL - RIGHT) / (view.to - view.from || 1);
    const group = drawn(svg, "g", { transform: `translate(${margin + names * zoom} ${top + (room - tall * zoom) / 2}) scale(${zoom})` });
    const p = drawPanel(group, pic, { scale, view, factor, vertical: false, tail: TAIL });
    moveOverlay(p, look.t, veil(), look.chosen);
    for (const lane of pic.lanes) label(group, -names, lane.line + 5, lane.name, { class: "lname" });
  },

  /** @param {SVGElement} svg @param {number} y */
  legend(svg, y) {
    const group = drawn(svg, "g", {}), { width, margin } = slideImage;
    let x = 0;
    hatches(group, "legend-");
    for (const item of page.legend.querySelectorAll("span")) {
      fill(item.querySelector("g").cloneNode(true), group, { transform: `translate(${x} 0)` });
      label(group, x + 36, 11, item.textContent, {});
      x += 54 + widthOf(item.textContent, 12);
    }
    group.setAttribute("transform", `translate(${margin} ${y}) scale(${Math.min(1.2, (width - 2 * margin) / x)})`);
  },

  /** @returns {string} the slide as an SVG document */
  source() {
    const { width, height } = slideImage, run = seenOf(current());
    const svg = drawn(byId("picture"), "svg", { width: 2 * width, height: 2 * height, viewBox: `0 0 ${width} ${height}` });
    drawn(svg, "rect", { class: "ground", width, height });
    slideImage.heading(svg, look.hide ? run.asks[look.ask].question : data.title, 58, 32, "ink");
    if (!look.hide) slideImage.heading(svg, `Case ${run.name}: ${verdictText(run)}`, 92, 20, isBad(run) ? "bad" : "ok");
    slideImage.timeline(svg, run, 108, height - 168);
    slideImage.legend(svg, height - 44);
    const copy = svg.cloneNode(true), copies = copy.querySelectorAll("*");
    svg.querySelectorAll("*").forEach((element, i) => {
      const style = getComputedStyle(element);
      for (const name of slideImage.styles) copies[i].style.setProperty(name, style.getPropertyValue(name).replace(/url\("[^#]*/, 'url("'));
    });
    svg.remove();
    return new XMLSerializer().serializeToString(copy);
  },

  /** @returns {Promise<HTMLCanvasElement>} */
  async paint() {
    const image = new Image();
    image.src = "data:image/svg+xml," + encodeURIComponent(slideImage.source());
    await image.decode();
    const canvas = made(null, "canvas", { width: image.width, height: image.height });
    canvas.getContext("2d").drawImage(image, 0, 0);
    return canvas;
  },

  /** @returns {Promise<void>} */
  async save() {
    const download = `timeline-${current().name}.png`;
    try {
      made(null, "a", { download, href: (await slideImage.paint()).toDataURL() }).click();
      app.say(`Look for ${download} in your downloads.`);
    } catch (error) {
      app.say("This browser could not make the image: " + error.message);
    }
  },
};
