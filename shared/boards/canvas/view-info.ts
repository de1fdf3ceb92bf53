/** The events `canvas` and `painting` serve two boards, and name neither. */
export function canvasBoardOf({ regions }: { readonly regions?: object }): 'canvas' | 'regions' {
  return regions === undefined ? 'canvas' : 'regions';
}
