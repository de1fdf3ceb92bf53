/** Inherited, so an element needs only those in which it differs from its parent. */
const PAINT = ['fill', 'fill-opacity', 'stroke', 'stroke-width', 'stroke-linecap', 'stroke-linejoin'];

/**
 * Copies the size and paint of every SVG in `root` into attributes, for mail viewers that drop `<style>`. Any CSS rule
 * outranks an attribute, so nothing changes where the styles survive.
 */
export function inlineSvgAttributes(root: HTMLElement): void {
  // All reads come before the first write, which would invalidate the layout.
  const changes = [...root.querySelectorAll<SVGElement>('svg, svg *')].map(
    (element) => [element, [...sizeOf(element), ...paintOf(element)]] as const,
  );
  for (const [element, attributes] of changes)
    for (const [name, value] of attributes) {
      if (!element.hasAttribute(name)) element.setAttribute(name, value);
      // An inline style with an undefined variable would hide the attribute.
      const inline = element.style.getPropertyValue(name);
      if (/^var\([\w-]+\)$/.test(inline))
        element.style.setProperty(name, `${inline.slice(0, -1)}, ${value})`);
    }
}

function sizeOf(element: SVGElement): (readonly [string, string])[] {
  if (!(element instanceof SVGSVGElement) || element.ownerSVGElement !== null) return [];
  if (element.hasAttribute('width') || element.hasAttribute('height')) return [];
  const style = getComputedStyle(element);
  return (['width', 'height'] as const).map((side) => [
    side,
    String(Math.round(parseFloat(style[side]) || 0)),
  ]);
}

function paintOf(element: SVGElement): (readonly [string, string])[] {
  const [own, inherited] = [getComputedStyle(element), getComputedStyle(element.parentElement ?? element)];
  return PAINT.map((name) => [name, own.getPropertyValue(name)] as const).filter(
    ([name, value]) =>
      value !== inherited.getPropertyValue(name) || element.style.getPropertyValue(name) !== '',
  );
}
