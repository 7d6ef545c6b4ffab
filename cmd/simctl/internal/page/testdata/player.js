// What the tests of the player and its presentation read from their elements.
window.probe = {
  all: (selector) => [...document.querySelectorAll(":is(.player, .presenting) " + selector)],
  texts: (selector) => probe.all(selector).map((e) => e.textContent.trim()),
  control: (label) => probe.all(`[aria-label="${label}"]`)[0],
  now: () => Number(probe.control("cursor in seconds").value),
  record: () => Number(probe.all(".picture")[0].dataset.record),

  seek(seconds) {
    const field = probe.control("cursor in seconds");
    field.value = seconds;
    field.dispatchEvent(new Event("change"));
  },

  // nodes selects each in turn.
  nodes: () => probe.all(".tile").map((tile) => {
    tile.click();
    const fields = Object.fromEntries(probe.all(".fields dl div").map((pair) => [...pair.children].map((e) => e.textContent)));
    const name = tile.dataset.node;
    const entries = probe.all(`[data-of="${name}"] .entry`)
      .map((e) => ({ index: Number(e.dataset.index), term: /T(\d+)/.exec(e.firstChild.textContent)[1], committed: e.textContent.includes("✓") }));
    return { name, lines: [...tile.querySelectorAll(".head, .says")].map((e) => e.textContent), fields, entries };
  }),

  // overlaps lists what covers something else, or is outside its box.
  overlaps() {
    const boxes = probe.all(":is(.tile, .cluster > svg > text, .tag, .panels details, .controls > *, .caption, .steps)").map((e) => [e.textContent, e.getBoundingClientRect()]);
    const meet = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
    return [
      ...boxes.flatMap(([text, a], i) => boxes.slice(0, i).filter(([, b]) => meet(a, b)).map(([other]) => `${text} / ${other}`)),
      ...boxes.filter(([, a]) => a.left < 0 || a.right > document.documentElement.clientWidth).map(([text]) => "outside: " + text),
      ...probe.all(".tile text").filter((e) => e.getBBox().x + e.getBBox().width > e.closest(".tile").clientWidth).map((e) => "too wide: " + e.textContent),
    ];
  },

  // nearestMessage is the title of the message whose line is nearest to a label.
  nearestMessage(pattern) {
    const b = probe.all(".tag").find((e) => pattern.test(e.textContent)).getBBox();
    const gap = ({ x, y }) => Math.hypot(Math.max(b.x - x, 0, x - b.x - b.width), Math.max(b.y - y, 0, y - b.y - b.height));
    const distance = (line) => Math.min(...Array.from({ length: 51 }, (_, i) => gap(line.getPointAtLength((line.getTotalLength() * i) / 50))));
    return probe.all(".cluster .trail").sort((p, q) => distance(p) - distance(q))[0].parentNode.querySelector("title").textContent;
  },

  // cutOff lists the labels that are larger than their room. A glyph may reach a little beyond its line.
  cutOff: () => probe.all(":is(.caption, summary, .elections li *, .operations span, .leases span, .transactions td)")
    .filter((e) => e.clientWidth > 0 && (e.scrollWidth > e.clientWidth || e.scrollHeight > e.clientHeight + 8)).map((e) => "cut off: " + e.textContent),

  // play plays frames of a made-up length in ms. It returns the cursor after each.
  play(frames, length) {
    const real = requestAnimationFrame;
    const waiting = [];
    window.requestAnimationFrame = (draw) => waiting.push(draw);
    const start = performance.now();
    performance.now = () => start;
    probe.control("play").click();
    delete performance.now;
    const cursors = [];
    for (let i = 1; i <= frames && probe.control("pause"); i++) {
      for (const draw of waiting.splice(0)) draw(start + i * length);
      cursors.push(probe.now());
    }
    probe.control("pause")?.click();
    window.requestAnimationFrame = real;
    return cursors;
  },
};
