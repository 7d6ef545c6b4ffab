// Starts main.ts, which is stored compressed with its style, because they would be most of a small report.
import { fail, inflate } from "./inflate";

inflate(document.getElementById("code")?.textContent ?? "").then((code) => {
  const add = (tag: string, text: Uint8Array) => {
    const element = document.createElement(tag);
    element.textContent = new TextDecoder().decode(text); // the Content Security Policy has its hash
    document.head.append(element);
  };
  add("style", code.subarray(0, code.indexOf(0)));
  add("script", code.subarray(code.indexOf(0) + 1));
}, fail);
