<script lang="ts">
  import { saveText } from '../../../ui/download.ts';
  import Button from '../../../ui/Button.svelte';
  import Page from '../../../ui/Page.svelte';
  import { common } from '../../../text/common.ts';
  import ResultsTable from './ResultsTable.svelte';
  import { readSubmissions, RESULT_LIMITS, type Submission } from './read-results.ts';
  import { resultsCsv, tabulate } from './results-table.ts';
  import { homeworkWords } from './words.ts';

  /** The teacher drops result files here and gets one table. Nothing leaves the page. */
  const t = homeworkWords.results;
  let submissions = $state.raw<readonly Submission[]>([]);
  let isOver = $state(false);
  let isTooMany = $state(false);

  const results = $derived(submissions.flatMap(({ result }) => result ?? []));
  const refused = $derived([
    ...new Set(submissions.flatMap((one) => (one.result === null ? `${one.file}: ${one.problem}` : []))),
  ]);
  const table = $derived(tabulate(results));

  async function add(files: readonly File[]): Promise<void> {
    const fits = (count: number): boolean => submissions.length + count <= RESULT_LIMITS.files;
    const read: Submission[] = [];
    for (const file of fits(files.length) ? files : []) read.push(...(await readSubmissions(file)));
    isTooMany = !fits(Math.max(files.length, read.length));
    if (!isTooMany) submissions = [...submissions, ...read];
  }

  function choose(input: HTMLInputElement): void {
    void add([...(input.files ?? [])]);
    // Otherwise choosing the same file again would do nothing.
    input.value = '';
  }

  function clear(): void {
    submissions = [];
    isTooMany = false;
  }
</script>

<svelte:window
  ondragover={(event) => {
    event.preventDefault();
    isOver = true;
  }}
  ondragleave={(event) => (isOver = event.relatedTarget !== null)}
  ondrop={(event) => {
    event.preventDefault();
    isOver = false;
    void add([...(event.dataTransfer?.files ?? [])]);
  }}
/>

<Page title="{t.title} · {common.product}" wide>
  <div class="results">
    <h1>{t.title}</h1>
    <p>{t.noProof}</p>
    <div class={['drop', { over: isOver }]}>
      <p>{t.drop}</p>
      <label>
        <input class="unseen" type="file" multiple onchange={(event) => choose(event.currentTarget)} />
        <span>{t.choose}</span>
      </label>
      <p class="soft">{t.private}</p>
    </div>
    {#if isTooMany}<p class="problems" role="alert">{t.tooMany(RESULT_LIMITS.files)}</p>{/if}
    {#if refused.length > 0}
      <div class="problems" role="alert">
        <h2>{t.refused(refused.length)}</h2>
        <ul>
          {#each refused as line (line)}<li>{line}</li>{/each}
        </ul>
      </div>
    {/if}
    <div class="summary">
      <p role="status">
        {submissions.length === 0 ? '' : t.summary(table.rows.length, results.length, table.duplicates)}
      </p>
      {#if table.rows.length > 0}
        <Button tone="primary" onclick={() => saveText('homework-results.csv', 'text/csv', resultsCsv(table))}
          >{t.saveCsv}</Button
        >
      {/if}
      {#if submissions.length > 0}<Button onclick={clear}>{t.clear}</Button>{/if}
    </div>
    {#if table.rows.length > 0}<ResultsTable {table} />{/if}
  </div>
</Page>

<style>
  .results {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-4);
  }
  .drop {
    display: grid;
    justify-items: center;
    gap: var(--space-3);
    padding: var(--space-4);
    border: 2px dashed var(--line-strong);
    border-radius: var(--radius-l);
    text-align: center;
  }
  .over {
    border-color: var(--accent);
    background: var(--accent-tint);
  }
  label span {
    display: inline-grid;
    place-items: center;
    min-height: var(--target);
    padding: 0 var(--space-5);
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
    font-weight: 650;
    cursor: pointer;
  }
  input:focus-visible + span {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
  .soft {
    color: var(--ink-soft);
    font-size: var(--text-s);
  }
  .problems {
    padding: var(--space-3) var(--space-4);
    border-left: 4px solid var(--fail);
    background: var(--fail-tint);
    font-size: var(--text-s);
    overflow-wrap: anywhere;
  }
  h2 {
    margin-bottom: var(--space-1);
    font-size: var(--text-m);
  }
  .summary {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2);
  }
  .summary p {
    flex: 1 1 16rem;
    font-weight: 650;
  }
</style>
