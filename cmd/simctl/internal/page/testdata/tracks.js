// Has the tracks of a report drawn again, watches the calls of their canvas, and describes the result.
(async () => {
  const frame = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  await frame();
  const canvas = document.querySelector(".tracks");
  const g = canvas.getContext("2d");
  const [texts, arrows, tips] = [[], [], []];
  let path = [];
  const watchers = {
    beginPath: () => (path = []),
    moveTo: (x, y) => path.push({ x, y }),
    lineTo: (x, y) => path.push({ x, y }),
    fill: () => path.length === 3 && tips.push(path[0]),
    stroke() {
      if (g.lineWidth === 1.25) for (let i = 0; i < path.length; i += 2) arrows.push(path.slice(i, i + 2));
    },
    fillText(text, x, y) {
      const m = g.measureText(text);
      const pin = /^\d$/.test(text);
      const [left, right, up, down] = pin ? [10, 10, 10, 10] : [m.actualBoundingBoxLeft, m.actualBoundingBoxRight, 5, 5];
      texts.push({ text, x, y: y - 0.5, left: x - left, right: x + right, top: y - up, bottom: y + down, ofMessage: g.font.startsWith("11px") });
    },
  };
  for (const [name, watch] of Object.entries(watchers)) {
    g[name] = (...args) => {
      watch(...args);
      CanvasRenderingContext2D.prototype[name].apply(g, args);
    };
  }
  document.querySelector("button[aria-label='one track per node']").click();
  await frame();
  for (const name in watchers) delete g[name];

  const xAt = ([p, q], y) => ((y - p.y) * (y - q.y) < 0 ? p.x + ((y - p.y) / (q.y - p.y)) * (q.x - p.x) : NaN);
  const flaws = [];
  texts.forEach((a, i) => {
    for (const b of texts.slice(0, i)) {
      if (a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom) flaws.push(`"${a.text}" overlaps "${b.text}"`);
    }
    if (a.left < 0 || a.right > canvas.clientWidth || a.bottom > canvas.clientHeight) flaws.push(`"${a.text}" is cut off`);
    const others = arrows.filter((line) => !(Math.abs(xAt(line, a.y) - a.x) < 0.01)); // its own passes through its center
    const crosses = (line) => [a.top, a.y, a.bottom].some((y) => a.left < xAt(line, y) && xAt(line, y) < a.right);
    if (a.ofMessage && others.some(crosses)) flaws.push(`"${a.text}" crosses another message`);
  });
  const arrived = arrows.filter(([p, q]) => p.x !== q.x);
  if (!arrived.every(([, q]) => tips.some((tip) => tip.x === q.x && tip.y === q.y))) flaws.push("a message has no arrowhead");
  if (document.documentElement.scrollWidth > innerWidth) flaws.push("the page is wider than the window");
  return {
    Flaws: flaws,
    Labels: texts.map((t) => t.text),
    Legend: [...document.querySelectorAll(".key")].map((key) => key.textContent),
    Widths: arrived.map(([p, q]) => q.x - p.x),
  };
})()
