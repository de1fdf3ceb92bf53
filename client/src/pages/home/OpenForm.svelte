<script lang="ts">
  import { goToConsole } from '../../features/lesson-picker/go-to-console.ts';
  import { HttpError, openClassroom } from '../../net/http.ts';
  import ClusterForm from '../../features/cluster-setup/ClusterForm.svelte';
  import type { SetupDraft } from '../../features/cluster-setup/draft.svelte.ts';
  import { setupWords } from '../../features/cluster-setup/words.ts';
  import { saveRecentClassroom } from '../../features/lesson-picker/recent.ts';
  import { home as t } from './words.ts';

  /** The instructor's way in. */
  async function open({ forms, overflow, system }: SetupDraft): Promise<string | null> {
    const [form] = forms;
    if (form === undefined) return null;
    try {
      const opened = await openClassroom({ ...form, overflow });
      saveRecentClassroom({ code: opened.code, title: system?.title ?? '', openedAt: Date.now() });
      goToConsole(opened);
      return null;
    } catch (error) {
      return `${setupWords.failed} ${error instanceof HttpError ? error.message : ''}`;
    }
  }
</script>

<section class="card" aria-labelledby="open-title">
  <header>
    <h2 id="open-title">{t.open}</h2>
    <p>{t.openText}</p>
  </header>
  <ClusterForm submit={[setupWords.submit, setupWords.opening]} onsubmit={open} />
</section>

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-5);
    padding: var(--space-5) var(--space-4) var(--space-4);
    box-shadow: var(--shadow);
  }
  h2 {
    font-size: var(--text-xl);
  }
  header p {
    color: var(--ink-soft);
  }
</style>
