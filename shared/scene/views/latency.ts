import type { OperationRecord } from '../../sim/operation.ts';
import type { Overlay } from '../overlay.ts';
import type { Subject } from '../subject.ts';
import { duration, sceneWords } from '../words.ts';

/** The shortest time that fills a bar, so that fast requests look fast even with nothing to compare them to. */
const SCALE_MIN = 400;
/** From here on a person notices the wait. Milliseconds. */
const NOTICEABLE = 100;

export function latency({ fold, history, options }: Subject): Overlay {
  const timeOf = ({ invoked, returned }: OperationRecord): number => (returned ?? fold.now) - invoked;
  const timeout = options.view?.timeout;
  const scale = timeout ?? Math.max(SCALE_MIN, ...history.map(timeOf));
  return {
    request: (operation) => {
      const time = timeOf(operation);
      const tone = time >= (timeout ?? Infinity) ? 'bad' : time < NOTICEABLE ? 'plain' : 'warning';
      const text = timeout === undefined ? duration(time) : sceneWords.latency.ofTimeout(time, timeout);
      return {
        meter: { kind: 'bar', share: Math.min(1, time / scale), target: null, text, tone },
      };
    },
  };
}
