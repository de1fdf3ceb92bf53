<script lang="ts">
  import type { PaperPage } from './paginate.ts';
  import SheetQuestion from './SheetQuestion.svelte';
  import type { PaperKind, WordedPaper } from './word-paper.ts';

  /** One version's sheet or key, or one `page` of it, in black on white whatever the page's theme is. */
  type Props = { readonly paper: WordedPaper; readonly kind: PaperKind; readonly page?: PaperPage };
  const { paper, kind, page }: Props = $props();

  const start = $derived(page?.start ?? 0);
  const questions = $derived(paper.questions.slice(start, page?.end));
</script>

<article lang={paper.language}>
  <header>
    <div class="heading">
      <h2 class="break-anywhere"><bdi>{kind === 'key' ? paper.keyTitle : paper.title}</bdi></h2>
      <b>{paper.version}</b>
    </div>
    <p class="code">
      <b>{paper.code}</b>
      {#if page !== undefined}<span>{paper.pageLabel(page.number, page.total)}</span>{/if}
    </p>
    {#if kind === 'key'}
      <p class="origin">{paper.origin}</p>
    {:else}
      <p class="student">
        <span class="name">{paper.nameLabel}</span>
        {#if start === 0}<span>{paper.scoreLabel}</span>{/if}
      </p>
    {/if}
  </header>
  {#if start === 0}<p class="marking">{paper.marking}</p>{/if}
  {#if questions.length === 0}
    <p>{paper.blankPageNote}</p>
  {:else}
    <ol>
      {#each questions as question, index (index)}
        <li>
          <b>{start + index + 1}.</b>
          {#if kind === 'key'}
            <div>
              <p class="answer"><b>{question.answer}</b> <small>{question.group}</small></p>
              {#each question.reasons as reason (reason)}<p class="reason">{reason}</p>{/each}
              {#if question.tickValues !== ''}
                <p class="reason"><i>{question.tickValues}</i></p>
              {/if}
            </div>
          {:else}
            <SheetQuestion {question} downLabel={paper.downLabel} barsNote={paper.barsNote} />
          {/if}
        </li>
      {/each}
    </ol>
  {/if}
</article>

<style>
  /* Sizes follow the paper and not the window, so that a question is as high on the screen as in print. */
  article {
    container-type: inline-size;
    color: black;
    line-height: 1.35;
  }
  article:not(:first-child) {
    break-before: page;
  }
  .code,
  .student,
  .heading,
  .answer {
    display: flex;
    gap: 0 1em;
    align-items: baseline;
    justify-content: space-between;
  }
  .heading b {
    flex: none;
  }
  h2 {
    font-size: 1.3em;
  }
  .code,
  .origin,
  .marking {
    font-size: 0.9em;
  }
  .student {
    padding-block: 1em 0.6em;
  }
  .name {
    display: flex;
    flex: 1;
    gap: 0.5em;
  }
  .name::after {
    flex: 0 1 24em;
    border-bottom: 1px solid;
    content: '';
  }
  .origin,
  .marking {
    padding-bottom: 0.6em;
  }
  li {
    display: grid;
    grid-template-columns: minmax(1.5em, auto) minmax(0, 1fr);
    gap: 0.3em;
    padding-block: 0.7em;
    border-top: 1px solid #999;
    break-inside: avoid;
  }
  .answer {
    flex-wrap: wrap;
  }
  .answer b {
    padding-inline: 0.4em;
    border: 1px solid;
  }
  .reason {
    margin-top: 0.15em;
    font-size: 0.86em;
  }
</style>
