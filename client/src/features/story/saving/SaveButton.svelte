<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import { saveText } from '../../../ui/download.ts';
  import { t } from './messages.ts';
  import { isComplete, loadComplete, type LoadedStory, type StoryRequest } from '../story-loader.svelte.ts';

  /** Saves a story as one file. The browser writes it, so the server only sends the story. */
  type Props = {
    /** Loads the latest story. */
    readonly request: StoryRequest;
    /** What this page already has, which still serves when the server is gone. */
    readonly loaded: LoadedStory;
  };
  const { request, loaded }: Props = $props();

  let status = $state<'idle' | 'saving' | 'saved' | 'saveFailed'>('idle');

  async function latestStory(): Promise<LoadedStory | null> {
    if (loaded.story.isOver && isComplete(loaded)) return loaded;
    const result = await loadComplete(request);
    if (typeof result !== 'string') return result;
    return isComplete(loaded) ? loaded : null;
  }

  async function save(): Promise<void> {
    if (status === 'saving') return;
    status = 'saving';
    try {
      const [story, { storyFile }] = await Promise.all([latestStory(), import('./story-file.ts')]);
      const file = story && (await storyFile(story));
      if (file !== null) saveText(file.name, 'text/html', file.html);
      status = file === null ? 'saveFailed' : 'saved';
    } catch {
      status = 'saveFailed';
    }
  }

  // While the server is still there.
  void import('./story-file.ts').catch(() => undefined);
</script>

<div>
  <Button tone="primary" size="l" wide aria-disabled={status === 'saving'} onclick={() => void save()}>
    {t(status === 'saving' ? 'saving' : loaded.own === null ? 'saveClass' : 'save')}
  </Button>
  <p role="status" class={status}>{status === 'saved' || status === 'saveFailed' ? t(status) : ''}</p>
</div>

<style>
  p:not(:empty) {
    margin-top: var(--space-1);
    color: var(--ok);
    font-size: var(--text-s);
    line-height: 1.25;
  }
  .saveFailed:not(:empty) {
    color: var(--fail);
  }
</style>
