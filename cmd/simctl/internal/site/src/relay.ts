// The worker under `simctl serve`, in place of worker.ts: it relays each request to the server, which runs
// the simulator natively. Terminating the worker closes the connection, and that cancels the request.

export {};

const gone = "the connection is lost; start 'simctl serve' again";

async function relay(request: string): Promise<void> {
  const response = await fetch("engine", { method: "POST", body: request });
  if (!response.ok || !response.body) return postMessage(JSON.stringify({ error: await response.text() }));
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let partial = "";
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    const lines = (partial + chunk.value).split("\n");
    partial = lines.pop() ?? "";
    for (const line of lines) postMessage(line);
  }
}

onmessage = (e: MessageEvent<string>) => relay(e.data).catch(() => postMessage(JSON.stringify({ dead: gone })));
postMessage(JSON.stringify({ ready: true }));
