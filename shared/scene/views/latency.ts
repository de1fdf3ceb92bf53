import type { OperationRecord } from '../../sim/operation.ts';
import type { Meter } from '../model.ts';
import type { Overlay } from '../overlay.ts';
import type { SceneContext } from '../subject.ts';
import { duration, sceneWords } from '../words.ts';

/** The shortest time that fills a bar, so that fast requests look fast even with nothing to compare them to. */
const SCALE_MIN = 400;
/** From here on a person notices the wait. Milliseconds. */
const NOTICEABLE = 100;

export function latency(subject: SceneContext): Overlay {
  const { simulation, history, options } = subject;
  const timeOf = ({ invoked, returned }: OperationRecord): number => (returned ?? simulation.now) - invoked;
  const timeout = options.view?.timeout;
  const scale = timeout ?? Math.max(SCALE_MIN, ...history.map(timeOf));
  return {
    node: (node) => ({ meter: subject.isRunning(node) ? null : silenceMeter(subject) }),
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

function silenceMeter({ simulation, options }: SceneContext): Meter | null {
  const silence = options.view?.silence;
  if (silence === undefined || simulation.now < silence.from) return null;
  const time = simulation.now - silence.from;
  const share = Math.min(1, time / silence.limit);
  const text = sceneWords.latency.silent(time, silence.limit);
  return { kind: 'bar', share, target: null, text, tone: share < 1 ? 'warning' : 'bad' };
}
