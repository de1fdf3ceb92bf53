<script lang="ts">
  import { CHOICES, type Summary } from '#shared/boards/reads/model.ts';
  import { t } from '../../../features/boards/reads/messages.ts';

  /** What each kind of read was told during the partition. */
  let { summary }: { readonly summary: Summary } = $props();

  const ANSWERS = [
    { answer: 'fresh', tone: 'ok' },
    { answer: 'stale', tone: 'info' },
    { answer: 'errors', tone: 'fail' },
  ] as const;
</script>

<div class="choices">
  {#each CHOICES as choice (choice)}
    {@const counts = summary.cut[choice]}
    <div>
      <p class="text-strong">{t(`choice.${choice}`)}</p>
      <div class="bar">
        {#each ANSWERS.filter(({ answer }) => counts[answer] > 0) as { answer, tone } (answer)}
          <p class="tint-{tone} text-{tone}" style:flex-grow={counts[answer]}>
            <b>{counts[answer]}</b>{t(`column.${answer}`)}
          </p>
        {/each}
      </div>
    </div>
  {/each}
</div>

<style>
  .choices {
    display: grid;
    gap: 1em;
  }
  .bar {
    display: flex;
    gap: 0.2em;
    height: 5em;
    margin-top: 0.3em;
  }
  .bar p {
    display: grid;
    flex-basis: 0;
    place-content: center;
    padding: 0 0.3em;
    border-radius: 0.5em;
    font-size: 0.85em;
    text-align: center;
  }
  b {
    font-size: 2em;
    line-height: 1.1;
  }
</style>
