// Colours that agree with the words: a node that stores "red" is red.

const colourWord = /(?<![\w-])(red|blue|green)(?![\w-])/;

// paintOf is the class of the first colour that a text names; "" if it names none.
export function paintOf(text: string): string {
  const word = colourWord.exec(text)?.[1];
  return word ? "paint-" + word : "";
}
