import { digest } from '#shared/base/digest.ts';
import { canonical } from '#shared/base/json.ts';
import { requestLabel } from '#shared/describe/requests/request-label.ts';
import { valuesOf } from '#shared/describe/values.ts';
import { currentEngine } from '#shared/engine/engines.ts';
import type { Scene, SceneNode, SceneOptions, SceneValue } from '#shared/scene/model.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import type { Script } from '#shared/simulate/script.ts';
import { stepCaption } from '#shared/teaching/planning/step-caption.ts';
import { formatList } from '#shared/text/lists.ts';
import { groupMentions, mentionsOf, type Fact } from './fact.ts';
import { t } from './messages.ts';
import { endingOf, type PlayedStep } from './played-steps.ts';
import { settingsOf } from './settings.ts';

/* The facts of one run. The caller adds the run's name to them. */

/** Stands for data of any size that is only compared. */
export function fingerprint(data: unknown): string {
  return digest(canonical(data));
}

export function systemFact({ system }: Script, kind: 'system' | 'lessonSystem'): Fact {
  const title = currentEngine.systems.find(({ id }) => id === system)?.title ?? system;
  // A title such as "etcd (Raft)" has two names.
  const names = title.split(/[():]/).flatMap((name) => (name.trim() === '' ? [] : name.trim()));
  return { kind, value: system, text: title, mentions: mentionsOf([system, ...names]) };
}

export function nodesFact({ nodes }: Script): Fact {
  const count = String(typeof nodes === 'number' ? nodes : nodes.length);
  return { kind: 'nodes', value: count, text: count, mentions: { count } };
}

/** The cluster and its settings. */
export function setupFacts(script: Script): Fact[] {
  const { groups = {}, workload = 'key-value' } = script;
  const groupTexts = Object.entries(groups).map(([name, nodes]) =>
    t('group', { name, nodes: nodes.join(', ') }),
  );
  return [
    systemFact(script, 'system'),
    nodesFact(script),
    {
      kind: 'workload',
      value: workload,
      text: currentEngine.workloads.find(({ id }) => id === workload)?.title ?? workload,
    },
    {
      kind: 'groups',
      value: canonical(
        Object.fromEntries(Object.entries(groups).map(([name, nodes]) => [name, nodes.toSorted()])),
      ),
      text: groupTexts.length === 0 ? t('noGroups') : formatList(groupTexts),
      mentions: groupMentions(groups),
    },
    ...[...settingsOf(script)].map(([id, value]): Fact => ({
      kind: 'setting',
      id,
      value,
      mentions: { name: id, [id]: value },
    })),
  ];
}

/** Which steps there are and in which order, and when the faults happen. */
export function stepFacts(steps: readonly PlayedStep[]): Fact[] {
  const named = withNames(steps);
  return [
    ...named.map(({ id, subject, step }): Fact => ({
      kind: 'step',
      id,
      value: '',
      subject,
      mentions: stepMentions(step),
    })),
    { kind: 'order', value: fingerprint(named.map(({ id }) => id)) },
    ...named.flatMap(({ id, subject, step: { at, command } }): Fact[] => {
      const text = t('seconds', { seconds: at / 1000 });
      const mentions = { seconds: String(at / 1000) };
      return command.kind === 'operate'
        ? []
        : [{ kind: 'time', id, value: String(at), subject, text, mentions }];
    }),
  ];
}

/** Those of a run's steps that a picture draws. A fault that has happened always is, but a coming one may not be. */
export function drawnSteps(steps: readonly PlayedStep[], scene: Scene, options: SceneOptions): Fact['drawn'] {
  const requests = scene.timeline?.bars ?? nodesIn(scene).flatMap((node) => node.requests);
  const drawn = withNames(steps).filter(({ step: { at, command, operation } }) => {
    const planned = options.planned.indexOf(command);
    const isComing = options.isQuestion === true && at >= options.since;
    if (command.kind !== 'operate') return isComing ? planned !== -1 : at >= options.since;
    return requests.some(({ id }) => id === (isComing ? `planned-${planned}` : operation?.id));
  });
  return Object.fromEntries(drawn.map(({ id, subject }) => [id, subject]));
}

function stepMentions({ command }: PlayedStep): Record<string, string> {
  const { key, value } = command.kind === 'operate' ? command.operation : {};
  const parts = ['node' in command ? command.node : null, key, value];
  return mentionsOf(parts.flatMap((part) => (part == null ? [] : String(part))));
}

/** How the requests end. `scene` knows which reads were stale, and which writes were lost. */
export function outcomeFacts(steps: readonly PlayedStep[], scene: Scene | undefined): Fact[] {
  const drawn = [...nodesIn(scene).flatMap(({ requests }) => requests), ...(scene?.timeline?.bars ?? [])];
  const outcomes = withNames(steps).flatMap(({ id, subject, step: { operation } }): Fact[] => {
    if (operation === null) return [];
    const anomaly = drawn.find((request) => request.id === operation.id)?.anomaly ?? null;
    return [{ kind: 'outcome', id, subject, ...outcomeOfRequest(operation, anomaly) }];
  });
  const load = steps.filter(({ kind }) => kind === 'load');
  if (load.length === 0) return outcomes;
  const counts = { ok: load.filter(({ operation }) => operation?.class === 'ok').length, sent: load.length };
  return [...outcomes, { kind: 'load', value: canonical(counts), text: t('load', counts) }];
}

/** Whether a `network` fact is of a picture without a cut or slow link. */
export function isNetworkHealthy({ value }: Fact): boolean {
  return value === fingerprint([]);
}

/** What the picture shows of each node and of the network, without anything that the lesson's words affect. */
export function pictureFacts(scene: Scene, steps: readonly PlayedStep[], drawn: Fact['drawn']): Fact[] {
  const nodes = nodesIn(scene)
    .flatMap((node) => node.ids.map((id) => ({ id, node })))
    .sort((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }));
  const sideOf = (group: number): string[] =>
    scene.groups[group]?.nodes.flatMap(({ ids }) => ids).sort() ?? [];
  const faultyLinks = scene.links
    .filter(({ cut, isSlow, isPlanned }) => (cut !== 'none' || isSlow) && !isPlanned)
    .map(({ from, to, cut, isSlow }) => [sideOf(from), sideOf(to), cut, isSlow]);
  const details = nodes.map(({ id, node: { log, holdings } }) => [
    id,
    log.map(({ text, state }) => [text, state]),
    holdings.map(({ pending, hint }) => [pending?.text, hint?.text]),
  ]);
  const bands = scene.timeline?.bands.map(({ kind, sides }) => [kind, sides]);
  // Drafts store a request's class, which its bar does not show if it went unanswered without an effect.
  const withoutEffect = new Set(
    steps.flatMap(({ operation }) => (operation?.class === 'fail' ? operation.id : [])),
  );
  const bars = scene.timeline?.bars.map(({ id, lane, mark, got }) => [
    lane,
    mark === 'info' && withoutEffect.has(id) ? 'fail' : mark,
    got.map(({ text }) => text),
  ]);
  return [
    ...nodes.flatMap(({ id, node }) => [copyFact(id, node), stateFact(id, node)]),
    { kind: 'network', value: fingerprint(faultyLinks) },
    { kind: 'picture', value: fingerprint([details, bands, bars]), drawn },
  ];
}

function nodesIn(scene: Scene | undefined): SceneNode[] {
  return scene?.groups.flatMap(({ nodes }) => nodes) ?? [];
}

/** The steps that the author wrote. Equal ones are told apart by their position among each other. */
function withNames(steps: readonly PlayedStep[]): { id: string; subject: string; step: PlayedStep }[] {
  const counts = new Map<string, number>();
  return steps
    .filter(({ kind }) => kind !== 'load')
    .map((step) => {
      const { command } = step;
      const content = fingerprint(command);
      const count = (counts.get(content) ?? 0) + 1;
      counts.set(content, count);
      const subject =
        command.kind === 'operate'
          ? t('request', { request: requestLabel(command.operation), node: command.node })
          : t('quoted', { text: stepCaption(command).replace(/\.$/, '') });
      return { id: `${content} ${count}`, subject, step };
    });
}

function outcomeOfRequest(
  operation: OperationRecord,
  anomaly: string | null,
): Pick<Fact, 'value' | 'text' | 'mentions'> {
  const { kind, value } = endingOf(operation);
  const seconds = Math.round(((operation.returned ?? operation.invoked) - operation.invoked) / 1000);
  const plain = t(`outcome.${kind}`, { value });
  const outcome = anomaly === null ? plain : t('withAnomaly', { outcome: plain, anomaly });
  return {
    // Drafts store this value, in which every request without an effect has failed.
    value: canonical([
      kind === 'abandoned' ? 'failed' : kind,
      valuesOf(operation.result),
      anomaly !== null,
      seconds,
    ]),
    text: seconds === 0 ? outcome : t('after', { outcome, seconds }),
    mentions: seconds === 0 ? {} : { seconds: String(seconds) },
  };
}

function copyFact(id: string, { holdings }: SceneNode): Fact {
  const textOf = (values: readonly SceneValue[]): string =>
    values.length === 0 ? t('noCopy') : t('quoted', { text: values.map(({ text }) => text).join(' | ') });
  const texts = holdings.map(({ key, values }) =>
    holdings.length === 1 ? textOf(values) : t('keyed', { key, value: textOf(values) }),
  );
  const held = holdings.map(({ key, values }) => [key, values.map(({ text, state }) => [text, state])]);
  const text = texts.length === 0 ? t('noCopy') : formatList(texts);
  const mentions = mentionsOf(
    holdings.flatMap(({ values }) => values.flatMap((one) => (one.isEmpty ? [] : one.text))),
  );
  return { kind: 'copy', id, value: fingerprint(held), subject: id, text, mentions };
}

function stateFact(id: string, { status, isLeader }: SceneNode): Fact {
  const state = isLeader && status === 'up' ? 'leader' : status;
  return {
    kind: 'state',
    id,
    value: state,
    subject: id,
    text: t(`state.${state}`),
    mentions: { [state]: id },
  };
}
