// Starts main.ts, which is stored compressed, because it would be most of a small report.
import { fail, inflate } from "./inflate";

inflate(document.getElementById("code")?.textContent ?? "").then((code) => {
  const script = document.createElement("script");
  script.textContent = new TextDecoder().decode(code); // the Content Security Policy has its hash
  document.body.append(script);
}, fail);
