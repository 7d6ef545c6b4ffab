// A student and a lecturer use a static site and a report in Firefox, with real input events over WebDriver BiDi.
//   node firefox.mjs FIREFOX SITE REPORT
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { basename, extname, join } from "node:path";
import { pathToFileURL } from "node:url";
import puppeteer from "puppeteer-core";

const [firefox, folder, report] = process.argv.slice(2);
const types = { ".html": "text/html", ".css": "text/css", ".js": "text/javascript" };

// The server is also Firefox's proxy for all other hosts, and refuses them.
const server = createServer(async (request, response) => {
  const name = basename(request.url.split("?")[0]) || "index.html";
  const data = request.url.startsWith("/") && (await readFile(join(folder, name)).catch(() => undefined));
  response.writeHead(data ? 200 : 404, { "Content-Type": types[extname(name)] ?? "application/octet-stream" }).end(data || "");
});
await once(server.listen(0, "127.0.0.1"), "listening");
const { port } = server.address();
const site = `http://127.0.0.1:${port}/`;

const offTheNetwork = {
  "network.proxy.type": 1,
  "network.proxy.http": "127.0.0.1",
  "network.proxy.http_port": port,
  "network.proxy.ssl": "127.0.0.1",
  "network.proxy.ssl_port": port,
  "network.proxy.failover_direct": false,
  "network.proxy.allow_bypass": false,
  "network.dns.disabled": true,
  "network.trr.mode": 5,
  "network.captive-portal-service.enabled": false,
  "network.connectivity-service.enabled": false,
};
const browser = await puppeteer.launch({ browser: "firefox", executablePath: firefox, extraPrefsFirefox: offTheNetwork, defaultViewport: { width: 1280, height: 720 } });
const page = await browser.newPage();
page.setDefaultTimeout(120_000);
const uncaught = [];
page.on("pageerror", (error) => uncaught.push(error.message));

// sees waits for the last element that has a text.
function sees(selector, text = "") {
  return page.waitForFunction((selector, text) => [...document.querySelectorAll(selector)].findLast((e) => e.textContent.includes(text)), { polling: 50 }, selector, text);
}

async function clicks(selector, text) { await (await sees(selector, text)).click(); }

async function opens(address) {
  await page.goto("about:blank");
  await page.goto(address);
}

async function record() { return (await sees(".picture[data-record]")).evaluate((e) => e.dataset.record); }

const paths = {
  async "open a lesson"() {
    await opens(site);
    await clicks(".lessons .card", "The network splits");
    await sees("figure .steps", "red");
  },
  async "answer, and reload"() {
    await clicks(".choice button", "two");
    await sees(".choice.chosen", "Right.");
    await page.reload();
    await sees(".choice.chosen", "Right.");
  },
  async "step"() {
    await clicks("figure .steps button", "takes over");
    await page.keyboard.press("ArrowRight");
    await sees(".caption", "acknowledges the write of red");
  },
  async "present"() {
    await clicks("[aria-label=present]");
    await sees(".presenting", "step 3 of");
    await page.keyboard.press("PageDown");
    await sees(".presenting", "step 4 of");
    await clicks(".presenting button");
    await page.waitForSelector(".presenting", { hidden: true });
    await sees(".caption", "acknowledges the write of blue");
  },
  async "make a move in a challenge"() {
    await opens(site + "#/lessons");
    await clicks(".challenges a", "split-brain");
    await sees(".picture[data-record]");
    await clicks(".movable [data-node=n1]");
    await clicks(".menu button", "Cut off");
    await sees(".changes", "split n1");
    await sees(".status", "two primaries");
  },
  async "open a link"() {
    await clicks("[aria-label='next change']");
    await clicks("button", "Copy link");
    const [link, want] = [await page.evaluate(() => location.href), await record()];
    await opens(link);
    await sees(".changes", "split n1");
    assert.equal(await record(), want);
  },
  async "open an offline report"() {
    await opens(pathToFileURL(report).href);
    await sees(".verdict", "FAIL");
    const opening = await record();
    await page.keyboard.press("ArrowLeft");
    assert.notEqual(await record(), opening);
  },
};

try {
  console.log(await browser.version());
  for (const [name, path] of Object.entries(paths)) {
    await path();
    assert.deepEqual(uncaught, []);
    console.log("ok  " + name);
  }
} finally {
  await browser.close();
  server.close();
}
