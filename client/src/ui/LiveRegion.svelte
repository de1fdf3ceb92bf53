<script lang="ts">
  import { announcements } from './announce.svelte.ts';
  import LessonText from './LessonText.svelte';

  /** The page's live regions. New text in a new element, so that repeats are heard too. */
</script>

<div class="unseen" role="status" aria-live="polite" data-testid="live-polite">
  {#key announcements.polite.number}
    <p>
      <LessonText text={announcements.polite.text} scope={announcements.polite.scope} />
    </p>
  {/key}
</div>
<div class="unseen" aria-live="polite" data-testid="live-narration">
  {#key announcements.narration.number}
    <p>
      <LessonText text={announcements.narration.text} scope={announcements.narration.scope} />
    </p>
  {/key}
</div>
<div class="unseen" role="alert" aria-live="assertive" data-testid="live-assertive">
  {#key announcements.assertive.number}
    <p>
      <LessonText text={announcements.assertive.text} scope={announcements.assertive.scope} />
    </p>
  {/key}
</div>
