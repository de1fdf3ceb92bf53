<script lang="ts">
  import { SIGNS } from './headline-style.ts';
  import type { WriteAvailability } from './write-availability.ts';

  /** Who can write, in one sentence across the wall, with signs and colours that mean the same. */
  type Props = {
    readonly availability: WriteAvailability | null;
    /** An overruling word: everybody looks up. */
    readonly over: { readonly word: string; readonly text: string } | null;
    /** Why time is paused. It takes the place of the reasons, so that nothing moves. */
    readonly pause?: string | null;
  };
  let { availability, over, pause = null }: Props = $props();

  /** Characters that fit in one line, in the largest type and in the next. Longer headlines may take two. */
  const LONG = 40;
  const TWO_LINES = 56;
  /** Chinese, Japanese and Korean characters are about twice as wide as Latin ones. */
  const WIDE = /[\u2E80-\uD7FF\uFF00-\uFF60]/g;
  const length = $derived(
    (availability?.parts ?? []).reduce((sum, { text }) => sum + text.replace(WIDE, 'xx').length + 1, 0),
  );
</script>

<header class={over === null ? availability?.tone : 'held'}>
  <svg viewBox="-13 -13 26 26" aria-hidden="true">
    {#if over !== null}<path d="M-4 -8V8M4 -8V8" />{:else if availability !== null}<path
        d={SIGNS[availability.sign]}
      />{/if}
  </svg>
  {#if over !== null}
    <div class="over">
      <h1>{over.word}</h1>
      <p>{over.text}</p>
    </div>
  {:else if availability !== null}
    <div>
      <h1 class={{ long: length > LONG, longer: length > TWO_LINES }}>
        {#each availability.parts as { text, tone }, index (index)}<span class={tone}>{text}</span>
        {/each}
      </h1>
      <p>
        {#if pause !== null}
          <b class="pause text-accent">{pause}</b>
        {:else}
          {#if availability.term !== ''}<b translate="no">{availability.term}</b>{/if}
          {availability.why}
        {/if}
      </p>
    </div>
  {/if}
</header>

<style>
  header {
    --tone: var(--ink);
    display: flex;
    align-items: center;
    gap: 2vh;
    /* Room for three lines, so that the picture rarely moves when the text changes. */
    min-height: 16.4vh;
    padding: 0.3vh 2.4vh;
    overflow-wrap: anywhere;
    border-bottom: 0.9vh solid var(--tone);
    background: var(--surface);
  }
  header > div {
    flex: 1 1 0;
    min-width: 0;
  }
  .ok {
    --tone: var(--ok);
  }
  .fail {
    --tone: var(--fail);
  }
  .info {
    --tone: var(--info);
  }
  .held {
    border-color: var(--accent);
    background: var(--accent);
    color: var(--surface);
  }
  svg {
    flex: none;
    width: 8.6vh;
    height: 8.6vh;
    padding: 1vh;
    border-radius: 50%;
    background: var(--tone);
    fill: none;
    stroke: var(--surface);
    stroke-width: 3.6;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .held svg {
    background: none;
  }
  .fail > svg {
    border-radius: 12%;
  }
  .info > svg {
    border-radius: 12% 50%;
  }
  h1 {
    font-size: min(6.4vh, 3.9vw);
    font-weight: 850;
    letter-spacing: -0.015em;
    line-height: 1.1;
  }
  .long {
    font-size: min(5vh, 2.8vw);
  }
  .longer {
    font-size: min(4.2vh, 2.4vw);
  }
  h1 > span:not(:last-child) {
    margin-right: 0.35em;
  }
  h1 > span {
    color: var(--tone);
  }
  .over {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 3vh;
  }
  .over h1 {
    flex: none;
    max-width: 70%;
    font-size: 7.6vh;
  }
  p {
    font-size: var(--wall-text);
    font-weight: 550;
    line-height: 1.15;
  }
  b {
    margin-right: 0.4em;
    font-weight: 850;
  }
</style>
