// Unpacks the parts of a report.

// inflate takes deflated bytes in base64.
export async function inflate(packed: string): Promise<Uint8Array> {
  const bytes = Uint8Array.from(atob(packed), (c) => c.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"));
  return new Uint8Array(await new Response(stream).arrayBuffer());
}

// fail replaces the report by a message.
export function fail(problem: unknown): void {
  const text = problem instanceof Error ? problem.message : String(problem);
  const message = document.createElement("p");
  message.className = "problem";
  message.textContent = `Cannot load this report: ${text}. Use a browser from 2023 or later, or print the run with 'simctl replay'.`;
  document.getElementById("page")?.replaceChildren(message);
  document.documentElement.dataset["ready"] = "failed";
}
