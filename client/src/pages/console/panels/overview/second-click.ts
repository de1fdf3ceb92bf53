const DOUBLE_CLICK_MS = 500;
/** A finger seldom hits the same point twice. CSS pixels. */
const DOUBLE_CLICK_PX = 16;
const EVENTS = ['pointerdown', 'pointerup', 'mousedown', 'click', 'dblclick'] as const;

/**
 * Call it for a click that puts other controls under the pointer. The second half of a double click then reaches none
 * of them, not even the gestures on the wall's picture, which listen to pointer events.
 */
export function ignoreSecondClick(first: MouseEvent): void {
  const isByKeyboard = first.detail === 0;
  if (isByKeyboard) return;

  function swallow(event: MouseEvent): void {
    const isNear =
      Math.hypot(event.clientX - first.clientX, event.clientY - first.clientY) <= DOUBLE_CLICK_PX;
    const isLate = event.type === 'pointerdown' && event.timeStamp - first.timeStamp > DOUBLE_CLICK_MS;
    if (isNear && !isLate) {
      event.preventDefault();
      event.stopImmediatePropagation();
    } else {
      for (const type of EVENTS) removeEventListener(type, swallow, true);
    }
  }
  for (const type of EVENTS) addEventListener(type, swallow, true);
}
