<script lang="ts">
  import { classroomOf } from '../../../../../shared/classroom/recording-id.ts';
  import { t as storyText } from '../../../features/story/messages.ts';
  import { scoreOf } from '../../../features/story/questions.ts';
  import { t as savingText } from '../../../features/story/saving/messages.ts';
  import SaveButton from '../../../features/story/saving/SaveButton.svelte';
  import {
    loadForSeat,
    loadPublic,
    StoryLoader,
    type StoryRequest,
  } from '../../../features/story/story-loader.svelte.ts';
  import { storyPath } from '../../../features/story/story-path.ts';
  import StoryStatus from '../../../features/story/StoryStatus.svelte';
  import StorySummary from '../../../features/story/StorySummary.svelte';
  import { recordingOf } from '../../../net/http.ts';
  import { t as questionText } from '../../../text/questions/messages.ts';
  import Button from '../../../ui/Button.svelte';
  import { pathOf } from '../../../ui/router.ts';
  import { SeatToken } from '../state/token.ts';

  /** This student's class so far, with the ways to keep it. Somebody who never joined gets the class's own story. */
  const { code, isOver }: { readonly code: string; readonly isOver: boolean } = $props();

  async function load(room: string): ReturnType<StoryRequest> {
    const token = new SeatToken(room, location.search).value;
    const loaded = token === null ? 'private' : await loadForSeat({ code: room, token });
    const recording = loaded === 'private' ? await recordingOf(room) : null;
    return recording === null ? loaded : loadPublic(classroomOf(recording));
  }

  const loader = new StoryLoader(
    () => code,
    load,
    () => isOver,
  );
  const { loaded } = $derived(loader);
  const score = $derived(loaded?.own == null ? null : scoreOf(loaded.own));
  /** A student who follows a link in mid-class must not leave their node. */
  const target = $derived(isOver ? undefined : '_blank');
</script>

<div class="class">
  {#if loaded === null}
    <StoryStatus {loader} />
  {:else}
    {#if loaded.story.chapters.length > 0}
      <SaveButton {loaded} request={() => load(code)} />
      <Button wide href={storyPath(loaded.story.id)} {target}>
        {savingText(loaded.own === null ? 'watchClass' : 'watch')}
      </Button>
    {/if}
    {#if score !== null && score.total > 0}<p class="score">{storyText('score', score)}</p>{/if}
    <StorySummary {loaded} {target} />
  {/if}
  {#if isOver}<Button wide href={pathOf({ name: 'interview', code })}>{questionText('interview')}</Button
    >{/if}
</div>

<style>
  .class {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    width: 100%;
    color: var(--ink);
    font-size: 1rem;
    text-align: start;
  }
  .score {
    font-weight: 700;
  }
</style>
