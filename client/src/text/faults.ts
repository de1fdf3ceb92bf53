import type { FaultCommand } from '#shared/describe/fault-kinds.ts';
import { unreachable } from '#shared/base/assert.ts';
import type { SideReport } from '#shared/analysis/situation.ts';
import type { Flap, Side, StoppedPart, Traffic } from '#shared/sim/command.ts';
import type { Links } from '#shared/sim/faults.ts';
import type { ShapeName } from '#shared/sim/shapes.ts';
import { t } from './faults/messages.ts';
import { localDecimal } from './format.ts';

/** A virtual time or duration: `12.4 s`, `3 min 05 s`. */
export function seconds(ms: number): string {
  if (ms < 60_000) return localDecimal(`${(ms / 1000).toFixed(1)} s`);
  const minutes = Math.floor(ms / 60_000);
  return `${minutes} min ${String(Math.floor((ms % 60_000) / 1000)).padStart(2, '0')} s`;
}

/** A latency: exact where a person compares, short where it is long. */
export function latency(ms: number): string {
  return ms < 10_000 ? `${ms} ms` : seconds(ms);
}

/** Parts per million as people say it. */
function share(perMillion: number): string {
  return localDecimal(`${Number((perMillion / 10_000).toFixed(1))} %`);
}

/** A side in few words: that of a command, or one that the cluster has fallen into. */
export function sideName(side: Side | Pick<SideReport, 'nodes' | 'parts'>): string {
  if ('group' in side) return side.group;
  if ('parts' in side && side.parts.length > 0 && side.nodes.length > 1) return side.parts.join(' + ');
  return side.nodes.length <= 4 ? side.nodes.join(' ') : t('nodeCount', { count: side.nodes.length });
}

/** A ↔ B, or A → B where only that direction is meant. */
export function linksName({ from, to, oneWay }: Links): string {
  return `${sideName(from)} ${oneWay ? '→' : '↔'} ${sideName(to)}`;
}

function qualityText({ delay, jitter, loss, duplication }: Extract<FaultCommand, { kind: 'link' }>): string {
  const parts = [
    delay === undefined ? null : t('delay', { ms: delay }),
    jitter === undefined || (jitter === 0 && delay !== undefined) ? null : t('jitter', { ms: jitter }),
    loss === undefined ? null : t('loss', { share: share(loss) }),
    duplication === undefined ? null : t('duplication', { share: share(duplication) }),
  ];
  return parts.filter((part) => part !== null).join(', ');
}

/** A way to cut a whole cluster, and the failure that it models. */
export function shapeText(shape: ShapeName): { readonly name: string; readonly models: string } {
  return { name: t(`shape.${shape}`), models: t(`models.${shape}`) };
}

/** How a cut is special: one kind of traffic only, or coming and going. */
function howText({ traffic, flap }: { traffic?: Traffic | undefined; flap?: Flap | undefined }): string {
  const parts = [
    traffic === undefined ? null : t('trafficOnly', { traffic }),
    flap === undefined ? null : t('flapping', { down: seconds(flap.down), up: seconds(flap.up) }),
  ].filter((part) => part !== null);
  return parts.length === 0 ? '' : ` (${parts.join('; ')})`;
}

/** A fault in words: `Cut Berlin ↔ Paris`. `isPartlyHealed`: some of a cut's links work again. */
export function faultText(fault: FaultCommand & { readonly isPartlyHealed?: boolean }): string {
  const text = unhealedText(fault);
  return fault.isPartlyHealed === true ? t('partlyHealed', { fault: text }) : text;
}

function unhealedText(fault: FaultCommand): string {
  switch (fault.kind) {
    case 'cut':
      return t('cut', { links: linksName(fault) }) + howText(fault);
    case 'shape':
      return t('cutInto', { shape: shapeText(fault.shape).name }) + howText(fault);
    case 'sever':
      return t('cut', { links: fault.pairs.map((pair) => pair.join(' → ')).join(', ') }) + howText(fault);
    case 'isolate':
      return t('isolated', fault);
    case 'link':
      return `${linksName(fault)}: ${qualityText(fault)}`;
    case 'crash': {
      const text = withPart(t('crashed', fault), fault.only);
      return fault.disk === 'lost' ? t('diskLost', { fault: text }) : text;
    }
    case 'pause':
      return withPart(t('paused', fault), fault.only);
    case 'skew': {
      const text = t('skewed', { node: fault.node, offset: signedSeconds(fault.offset) });
      return fault.drift === undefined ? text : t('drifting', { fault: text, share: share(fault.drift) });
    }
    case 'jump':
      return t('jumped', { node: fault.node, offset: signedSeconds(fault.by) });
    default:
      return unreachable(fault);
  }
}

function withPart(fault: string, only: StoppedPart | undefined): string {
  return only === 'server' ? t('serverOnly', { fault }) : fault;
}

function signedSeconds(ms: number): string {
  return `${ms < 0 ? '−' : '+'}${seconds(Math.abs(ms))}`;
}
