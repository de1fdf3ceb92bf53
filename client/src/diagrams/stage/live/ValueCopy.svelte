<script lang="ts">
  import { shownText } from '#shared/scene/contents.ts';
  import type { NodeValues } from '#shared/scene/node-values.ts';
  import { widthOf } from '#shared/text/width.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { colouredHolding, textsOf, versionsOf, type Swatches } from '../marks/crowd-values.ts';
  import { outcomeStyleOf } from '../marks/styles.ts';
  import SceneIcon from '../parts/SceneIcon.svelte';
  import { TONE_COLOURS } from '../parts/tones.ts';
  import { namedColour } from '../parts/value-colours.ts';
  import ValueChip from '../parts/ValueChip.svelte';
  import { t as stageText } from '../messages.ts';
  import { t } from './messages.ts';

  /** What a group's nodes hold, above their latest requests. It fills its box. */
  const { nodes, swatches }: { readonly nodes: readonly NodeValues[]; readonly swatches: Swatches } =
    $props();

  const KEYS_MAX = 4;
  const VERSIONS_MAX = 2;
  const REQUESTS_MAX = 2;
  /** One value of at most this many letters is drawn large. */
  const LARGE_LENGTH_MAX = 8;

  const keys = $derived(versionsOf(nodes).slice(0, KEYS_MAX));
  const isLarge = $derived.by(() => {
    const values = keys.flatMap(({ versions }) => versions.flatMap((version) => version.values));
    return values.length === 1 && values.every((value) => widthOf(shownText(value)) <= LARGE_LENGTH_MAX);
  });
  const requests = $derived(
    nodes.flatMap((node) => node.requests).sort((a, b) => (b.timing?.sentAt ?? 0) - (a.timing?.sentAt ?? 0)),
  );

  /** The colour of the nodes that hold a version, unless its chip has that colour already. */
  function swatchOf(key: string, node: NodeValues): string | undefined {
    const [text = ''] = textsOf(node);
    const needsSwatch = colouredHolding(node)?.key === key && namedColour(text) === undefined;
    return needsSwatch ? swatches.get(text)?.colour : undefined;
  }
</script>

<div class="room">
  <div class="copy">
    <div class={['values', { large: isLarge }]} data-side>
      {#each keys as { holding: { key, label }, versions } (key)}
        <p data-key={key}>
          {#if label !== null}
            <bdi class="label text-soft"><LessonText text={label} inline /></bdi>
          {/if}
          {#each versions.slice(0, VERSIONS_MAX) as { values, node, count }, i (i)}
            {const colour = $derived(swatchOf(key, node))}
            <span class="version">
              {#if colour !== undefined}<i style:background={colour}></i>{/if}
              {#if versions.length > 1}{count}&nbsp;×{/if}
              {#each values as value, j (j)}
                <span class="value"><ValueChip {value} /></span>
              {/each}
            </span>
          {/each}
          {#if versions.length > VERSIONS_MAX}
            {stageText('moreValues', {
              count: versions.length - VERSIONS_MAX,
            })}
          {/if}
        </p>
      {:else}
        <p class="text-soft">{t('noValues')}</p>
      {/each}
    </div>
    <ul>
      {#each requests.slice(0, REQUESTS_MAX) as request (request.id)}
        {const { icon, tone } = $derived(outcomeStyleOf(request))}
        <li>
          <span class="truncate">
            <bdi class="text-soft"><LessonText text={request.sender} inline />:</bdi>
            <span><LessonText text={request.label} inline /></span>
          </span>
          <b style:color={TONE_COLOURS[tone]}>
            <SceneIcon name={icon} />{request.outcome}
            {#each request.got as value, i (i)}<ValueChip {value} />{/each}
          </b>
          {#if request.anomaly !== null}
            <b class="text-fail"><SceneIcon name="anomaly" />{request.anomaly}</b>
          {/if}
        </li>
      {/each}
    </ul>
  </div>
</div>

<style>
  .room {
    height: 100%;
    container-type: size;
  }
  .copy {
    display: grid;
    grid-template: minmax(0, 1.5fr) minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.35em;
    height: 100%;
  }
  .values,
  li {
    border-radius: 0.5em;
    background: var(--surface);
    outline: 1px solid transparent;
  }
  .values {
    display: grid;
    gap: 0.2em;
    align-content: safe center;
    padding: 0.3em 0.5em;
    overflow: clip;
    font-size: min(1em, 11cqh);
  }
  p,
  .version,
  b {
    display: flex;
    gap: 0.1em 0.3em;
    align-items: center;
  }
  p,
  .version {
    flex-wrap: wrap;
    justify-content: center;
    font-weight: 620;
  }
  p {
    column-gap: 0.7em;
  }
  .large .label {
    flex-basis: 100%;
    text-align: center;
  }
  .large .value {
    font-size: min(var(--type-5xl), 19cqw, 28cqh);
  }
  i {
    width: 0.7em;
    height: 0.7em;
    border-radius: 50%;
  }
  ul {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.3em;
    align-content: start;
    overflow: clip;
    font-size: var(--type-s);
  }
  li {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.6em;
    align-items: center;
    justify-content: space-between;
    width: 100%;
    padding: 0.3em 0.55em;
    overflow: clip;
    font-weight: 620;
  }

  @container (max-height: 13em) {
    /* The one card gets the lines that it needs, because its last line names the anomaly. */
    .copy {
      grid-template-rows: minmax(0, 1fr) minmax(39%, max-content);
    }
    li + li {
      display: none;
    }
  }
</style>
