// Reads the picture of each step as the browser has laid it out, and compares it with what pictures_test.go wants.
window.pictures = {
  // flaws goes through the steps in the player, or on its slides.
  async flaws(where, wants) {
    for (const e of document.querySelectorAll(".player ~ *")) e.remove(); // the timeline is costly to draw
    for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame); // the player fits itself to the window
    const buttons = [...document.querySelectorAll(".steps li button")];
    if (buttons.length !== wants.length) return [`${buttons.length} steps are listed, want ${wants.length}`];
    if (where === "slide") {
      buttons[0].click();
      document.querySelector("[aria-label=present]").click();
    }
    const dialog = where === "slide" && document.querySelector(".presenting");
    const found = wants.flatMap((want, i) => {
      if (!dialog) buttons[i].click();
      else if (i > 0) dialog.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown" }));
      const cluster = (dialog || document).querySelector(".cluster");
      if (!dialog) cluster.scrollIntoView({ block: "center" });
      return [...new Set(this.read(cluster, want))].map((flaw) => `${where}, step ${i + 1}: ${flaw}`);
    });
    if (dialog) dialog.close();
    return found;
  },

  *read(cluster, { Marked = [], Arrows = [], Fields = [] }) {
    const all = (selector) => [...cluster.querySelectorAll(selector)].filter(this.visible);
    const nodes = new Map(all("[data-node]").map((e) => [e.dataset.node, { e, text: e.dataset.node, box: this.box(e.querySelector(".frame")) }]));
    const tags = all(".tag").map((e) => ({ e, text: e.textContent, box: this.box(e.querySelector("rect")) }));
    const solids = [...nodes.values(), ...tags];
    const screen = { left: 0, top: 0, right: document.documentElement.clientWidth, bottom: innerHeight };
    for (const [i, { e, text, box }] of solids.entries()) {
      if (!this.within(box, screen)) yield `${text} is off the screen`;
      for (const other of solids.slice(0, i)) if (this.meet(box, other.box)) yield `${text} covers ${other.text}`;
      const needed = (row) => !row.nextSibling && !row.closest(".says:not(.changed)");
      for (const row of e.querySelectorAll("text")) {
        if (row.textContent.trim() && (!this.within(this.box(row), box) || (needed(row) && row.textContent.endsWith("…")))) yield `${row.textContent} is cut`;
      }
    }
    const halos = all(".halo").map(this.box);
    for (const name of Marked) {
      if (!nodes.has(name) || !halos.some((halo) => this.within(nodes.get(name).box, halo))) yield `${name} is not marked`;
    }
    for (const { Node, Pattern } of Fields) {
      const lines = all(`[data-node=${Node}] :is(.head, .says)`).map((e) => e.textContent);
      if (!lines.some((line) => new RegExp(Pattern).test(line))) yield `${Node} does not show ${Pattern}, but ${lines.join(" / ")}`;
    }
    for (const want of Arrows) {
      for (const flaw of this.arrow(all(`[data-record="${want.Record}"]`)[0], want, nodes, tags, screen)) yield `${want.From} → ${want.To} ${want.Label} ${flaw}`;
    }
    for (const trail of cluster.querySelectorAll(".trail")) {
      if (this.shaft(trail, solids).visible < 16) yield `${trail.parentNode.textContent} has no shaft`;
    }
  },

  *arrow(e, { From, To, Lost, Label }, nodes, tags, screen) {
    if (!e) return yield "is not drawn";
    const [marker, trail] = [e.querySelector(".marker"), e.querySelector(".trail")];
    const { points, length, visible } = this.shaft(trail, tags);
    const gap = (p, b) => Math.hypot(Math.max(b.left - p.x, 0, p.x - b.right), Math.max(b.top - p.y, 0, p.y - b.bottom));
    const scale = trail.getScreenCTM().a;
    const tip = new DOMPoint().matrixTransform(marker.getScreenCTM());
    const head = Lost ? tip : new DOMPoint(-7, 0).matrixTransform(marker.getScreenCTM());
    if (!this.visible(marker) || [...nodes.values(), ...tags].some(({ box }) => gap(head, box) === 0)) yield "has no head";
    if (gap(points[0], nodes.get(From).box) > 10 * scale) yield "does not begin at its sender";
    if (!Lost && gap(tip, nodes.get(To).box) > 10 * scale) yield "does not reach its receiver";
    if (Lost !== (getComputedStyle(trail).strokeDasharray !== "none")) yield Lost ? "is not shown as lost" : "is shown as lost";
    if (points.some((p) => gap(p, screen) > 0)) yield "leaves the screen";
    if (visible < 0.6 * length || this.shaft(trail, [...nodes.values()]).visible < length - 4) yield "is covered";
    // Arrows that say the same may share a label, and a label that stands apart names its nodes.
    const isBeside = (box) => [...e.parentNode.querySelectorAll(".trail")].some((other) =>
      new RegExp(Label.split(".*")[0] + "|no vote", "i").test(other.parentNode.textContent) && this.shaft(other, []).points.some((p) => gap(p, box) < 20 * scale));
    if (!tags.some(({ text, box }) => new RegExp(Label, "i").test(text) && (text.includes(" → ") || isBeside(box)))) yield "has no label";
  },

  // shaft has the points of a line on the screen, its length, and how much of that is painted and under none of some boxes.
  shaft(trail, covers) {
    const [length, matrix] = [trail.getTotalLength(), trail.getScreenCTM()];
    trail.points ??= Array.from({ length: 31 }, (_, i) => trail.getPointAtLength((length * i) / 30).matrixTransform(matrix));
    const { points } = trail;
    const open = points.filter(({ x, y }) => !covers.some(({ box }) => x > box.left + 1 && x < box.right - 1 && y > box.top + 1 && y < box.bottom - 1));
    const painted = this.visible(trail) && getComputedStyle(trail).stroke !== "none";
    return { points, length, visible: painted ? (length * open.length) / points.length : 0 };
  },

  box: (e) => e.getBoundingClientRect(),
  visible: (e) => e.checkVisibility({ opacityProperty: true, visibilityProperty: true }) && getComputedStyle(e).display !== "none",
  within: (a, b) => a.left >= b.left - 2 && a.right <= b.right + 2 && a.top >= b.top - 2 && a.bottom <= b.bottom + 2,
  meet: (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1,
};
