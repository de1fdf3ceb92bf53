<script lang="ts">
  import { paragraphsOf } from '#shared/teaching/explanation.ts';
  import { SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
  import ExplanationText from '#client/src/features/explanation/ExplanationText.svelte';
  import type { CatalogueEntry } from '#client/src/features/lesson-picker/catalogue.ts';
  import type { PlayedSlide } from '#client/src/features/lesson-picker/dry-run.ts';
  import Picture from '#client/src/features/slides/Picture.svelte';
  import { t } from './messages.ts';

  /** The part of a preview that gives the answer away. */
  type Props = {
    readonly file: CatalogueEntry['file'];
    readonly slides: readonly PlayedSlide[];
    readonly answer: number | null;
  };
  let { file, slides, answer }: Props = $props();

  const { words, goal, apply } = $derived(file);
  const right = $derived(
    answer === null || goal !== undefined ? null : (words.choices[answer] ?? `${answer} ${words.unit ?? ''}`),
  );
  const result = $derived(slides.find(({ kind }) => kind === 'result')?.scene ?? null);
</script>

<div class="notes">
  {#if right !== null}<p class="right">{t('right', { answer: right })}</p>{/if}
  {#if words.headline !== undefined}
    <p><b>{words.headline}</b></p>
  {/if}
  {#if result !== null}
    <div class="picture"><Picture scene={result} /></div>
  {/if}
  <h3>{t('why')}</h3>
  <p>{words.explains}</p>
  {#if words.term !== undefined}
    <p><b>{words.term.name}.</b> {words.term.definition}</p>
  {/if}
  <h3>{t('hint')}</h3>
  <p>{words.hint}</p>
  <h3>{t('notes')}</h3>
  <ol>
    {#each slides as { kind, option, words: { caption, outcome, reason, explanation, say, faq = [] } }, i (i)}
      <li>
        {#if kind === 'fork'}<p class="text-s text-soft">{t('fork')}</p>{/if}
        {#if option !== null}<p class="text-s text-soft">{t('branch', { option })}</p>{/if}
        <p><b>{caption ?? t.lookUp(`slide.${kind}`)}</b> {outcome ?? reason}</p>
        {#if explanation !== undefined}
          <ExplanationText
            paragraphs={paragraphsOf(explanation)}
            textScope={{ language: file.language ?? SOURCE_LANGUAGE }}
          />
        {/if}
        {#if say !== undefined}<p class="text-s text-soft">{t('say', { text: say })}</p>{/if}
        {#each faq as entry (entry.question)}
          <p class="text-s text-soft">
            <i>{entry.question}</i>
            {entry.answer}
          </p>
        {/each}
      </li>
    {/each}
  </ol>
  {#if words.apply !== undefined && apply !== undefined}
    <h3>{t('closing')}</h3>
    <p>{words.apply.question}</p>
    <p><b>{words.apply.choices[apply.expected]}.</b> {words.apply.explains}</p>
  {/if}
  <h3>{t('interview')}</h3>
  <p><i>{words.interview}</i> {words.answer}</p>
</div>

<style>
  .notes > :global(* + *) {
    margin-top: var(--space-2);
  }
  .right {
    padding: var(--space-2) var(--space-3);
    border-left: 4px solid var(--ok);
    background: var(--ok-tint);
    font-weight: 700;
  }
  /* An upright timeline takes the height that it needs. */
  .picture:has(:global(.timeline > .upright)) {
    aspect-ratio: auto;
  }
  .picture {
    aspect-ratio: 5 / 2;
    min-height: 11rem;
    max-width: 100%;
    break-inside: avoid;
  }
  .notes h3 {
    margin-top: var(--space-5);
    font-size: var(--text-m);
    break-after: avoid;
  }
  ol {
    padding-left: 1.75em;
    list-style: decimal;
  }
  li {
    margin-bottom: var(--space-3);
    break-inside: avoid;
  }
</style>
