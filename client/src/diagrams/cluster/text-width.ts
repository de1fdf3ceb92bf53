/** In em, without a layout. Chinese characters are square. */
export function estimatedWidth(text: string): number {
  return 0.56 * text.length + 0.5 * (text.match(/\p{Script=Han}/gu)?.length ?? 0);
}

/** The same for the text in two lines, broken at the best space. */
export function estimatedWrappedWidth(text: string): number {
  const widths = [...text.matchAll(/ /g)].map(({ index }) =>
    Math.max(estimatedWidth(text.slice(0, index)), estimatedWidth(text.slice(index + 1))),
  );
  return Math.min(estimatedWidth(text), ...widths);
}
