// Starts the simulator on a thread of its own, so that the page stays alive during long runs.
// engine/worker_js.go takes over from there.

export {};

declare function importScripts(address: string): void;
declare class Go {
  importObject: WebAssembly.Imports;
  run(instance: WebAssembly.Instance): Promise<void>;
}

async function program(): Promise<ArrayBuffer> {
  const response = await fetch("simulator.wasm.gz" + location.search);
  if (!response.ok) throw new Error(`simulator.wasm.gz: the server returned status ${response.status}`);
  const bytes = await response.arrayBuffer();
  if (new Uint8Array(bytes)[0] !== 0x1f) return bytes; // sent with Content-Encoding: the browser has unpacked it
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
}

async function work(): Promise<never> {
  importScripts("wasm_exec.js" + location.search);
  const go = new Go();
  await go.run((await WebAssembly.instantiate(await program(), go.importObject)).instance);
  throw new Error("it crashed, possibly because it ran out of memory");
}

work().catch((problem: unknown) => postMessage(JSON.stringify({ dead: problem instanceof Error ? problem.message : String(problem) })));
