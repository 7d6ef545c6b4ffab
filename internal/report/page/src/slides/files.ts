// A slide as a file that needs neither the page nor its style sheet.
import { h } from "../dom";
import { pixelHeight, pixelWidth } from "./deck";

const styles = ["fill", "stroke", "stroke-width", "stroke-dasharray", "opacity", "font-family", "font-size", "font-weight", "text-anchor"];

// svgOf writes the styles into attributes, which programs for slides understand. It uses up the slide.
export function svgOf(slide: SVGElement): string {
  document.body.append(slide); // only there does it have styles
  const parts = [...slide.querySelectorAll("rect, path, line, text")];
  const values = parts.map((part) => styles.map((name) => getComputedStyle(part).getPropertyValue(name)));
  slide.remove();
  parts.forEach((part, i) => styles.forEach((name, j) => part.setAttribute(name, values[i]?.[j] ?? "")));
  for (const part of slide.querySelectorAll("[style]")) part.removeAttribute("style"); // the page's security policy forbids it in an image
  for (const tooltip of slide.querySelectorAll("title")) tooltip.remove();
  return new XMLSerializer().serializeToString(slide).replace(/[\0-\x1f\ufffe\uffff]/g, " "); // XML forbids these characters
}

// paint draws a slide on a canvas, at a multiple of its size.
export async function paint(slide: SVGElement, scale: number): Promise<CanvasRenderingContext2D> {
  const image = h("img", { src: "data:image/svg+xml," + encodeURIComponent(svgOf(slide)) });
  await image.decode();
  const [width, height] = [pixelWidth * scale, pixelHeight * scale];
  const context = h("canvas", { width, height }).getContext("2d") as CanvasRenderingContext2D;
  context.drawImage(image, 0, 0, width, height);
  return context;
}

// pngOf has 1920×1080 px.
export async function pngOf(slide: SVGElement): Promise<Blob> {
  const { canvas } = await paint(slide, 1.5);
  return new Promise((done) => canvas.toBlob((blob) => done(blob as Blob)));
}
