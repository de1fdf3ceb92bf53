<script lang="ts">
  import type { PreparedExam } from '../prepare-exam.ts';
  import { paginate, type Heights, type PaperPage } from './paginate.ts';
  import Paper from './Paper.svelte';
  import { wordPaper, type PaperKind } from './word-paper.ts';

  /**
   * All versions, on pages that fit both A4 and Letter. Chromium adds no blank page for `break-before: right`, and does
   * not say how many pages it makes. So each version is first laid out whole and measured, and then divided into pages.
   */
  type Props = { readonly prepared: PreparedExam; readonly kind: PaperKind; readonly isTwoSided: boolean };
  const { prepared, kind, isTwoSided }: Props = $props();

  /** Letter has 249 mm between the margins. The rest allows for small differences between screen and printer. */
  const PAGE_HEIGHT_MM = 242;
  const PIXELS_PER_MM = 96 / 25.4;

  /** Everything that the pages depend on. */
  const job = $derived({
    papers: prepared.exam.versions.map((_, version) => wordPaper(prepared, version)),
    kind,
    endsOnBack: isTwoSided && kind === 'sheets' && prepared.exam.versions.length > 1,
  });
  let layout = $state.raw<{ readonly job: typeof job; readonly pages: PaperPage[][] } | null>(null);

  function heightsOf(paper: Element): Heights {
    const heightOf = (element: Element | null): number => element?.getBoundingClientRect().height ?? 0;
    return {
      page: PAGE_HEIGHT_MM * PIXELS_PER_MM - heightOf(paper.querySelector('header')),
      marking: heightOf(paper.querySelector('.marking')),
      questions: [...paper.querySelectorAll('li')].map(heightOf),
    };
  }

  function measure(papers: HTMLElement): void {
    layout = { job, pages: [...papers.children].map((paper) => paginate(heightsOf(paper), job.endsOnBack)) };
  }
</script>

{#if layout?.job === job}
  <div>
    {#each job.papers as paper, version (version)}
      {#each layout.pages[version] ?? [] as page (page.number)}<Paper {paper} {kind} {page} />{/each}
    {/each}
  </div>
{:else}
  <div {@attach measure}>
    {#each job.papers as paper, version (version)}<Paper {paper} {kind} />{/each}
  </div>
{/if}

<style>
  /* A4 has this width between the margins. */
  div {
    width: 180mm;
    font-size: 10pt;
  }
</style>
