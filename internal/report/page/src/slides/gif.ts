// An animation in the format GIF89a, which programs for slides can play.
import { pixelHeight, pixelWidth } from "./deck";
import { paint } from "./files";

const delay = 300; // hundredths of a second for each slide
const [clear, end, mostCodes] = [256, 257, 4096]; // codes of LZW

function word(n: number): number[] { return [n & 255, n >> 8]; }

// gifOf shows each slide in turn, and repeats.
export async function gifOf(slides: (() => SVGElement)[]): Promise<Blob> {
  const size = [...word(pixelWidth), ...word(pixelHeight)];
  const parts: BlobPart[] = ["GIF89a", new Uint8Array([...size, 0x70, 0, 0, 0x21, 0xff, 11]), "NETSCAPE2.0", new Uint8Array([3, 1, 0, 0, 0])];
  for (const slide of slides) {
    const { data } = (await paint(slide(), 1)).getImageData(0, 0, pixelWidth, pixelHeight);
    const [palette, indexes] = quantize(new Uint32Array(data.buffer));
    const control = [0x21, 0xf9, 4, 0, ...word(delay), 0, 0];
    const descriptor = [0x2c, 0, 0, 0, 0, ...size, 0x87]; // with a palette of its own
    parts.push(new Uint8Array([...control, ...descriptor, ...palette, 8]));
    const codes = compress(indexes);
    for (let i = 0; i < codes.length; i += 255) {
      const block = codes.slice(i, i + 255);
      parts.push(new Uint8Array([block.length, ...block]));
    }
    parts.push("\0");
  }
  return new Blob([...parts, ";"]);
}

function rgb(pixel = 0): number[] { return [pixel & 255, (pixel >> 8) & 255, (pixel >> 16) & 255]; }

// quantize returns the 256 most frequent colours, and for each pixel the index of the nearest one.
function quantize(pixels: Uint32Array): [palette: number[], indexes: Uint32Array] {
  const counts = new Map<number, number>();
  for (const pixel of pixels) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  const colours = [...counts].sort((a, b) => b[1] - a[1]).map(([pixel]) => pixel);
  const palette = Array.from({ length: 256 }, (_, i) => rgb(colours[i]));
  const nearest = new Map(colours.map((pixel) => {
    const distances = palette.map((entry) => Math.hypot(...rgb(pixel).map((x, i) => x - (entry[i] as number))));
    return [pixel, distances.indexOf(Math.min(...distances))];
  }));
  return [palette.flat(), pixels.map((pixel) => nearest.get(pixel) as number)];
}

// compress is LZW with codes of 9 to 12 bits, the lowest bit first.
function compress(indexes: Uint32Array): number[] {
  const bytes: number[] = [];
  const table = new Map<number, number>(); // codes, by the code of a prefix and the next index
  let pending = 0;
  let bits = 0; // of pending
  const write = (code: number) => {
    pending |= code << bits;
    for (bits += 32 - Math.clz32(end + table.size); bits >= 8; bits -= 8) {
      bytes.push(pending & 255);
      pending >>= 8;
    }
  };
  write(clear);
  let prefix = indexes[0] as number;
  for (const index of indexes.subarray(1)) {
    const key = (prefix << 8) | index;
    const known = table.get(key);
    if (!known) {
      write(prefix);
      table.set(key, end + 1 + table.size);
    }
    if (end + 1 + table.size === mostCodes) {
      write(clear);
      table.clear();
    }
    prefix = known ?? index;
  }
  write(prefix);
  table.set(-1, 0); // a decoder counts an entry for the last code too
  write(end);
  return bits > 0 ? [...bytes, pending] : bytes;
}
