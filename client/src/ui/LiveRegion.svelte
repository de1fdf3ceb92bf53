<script lang="ts">
  import { announcements } from './announce.svelte.ts';

  /** The page's live regions. New text in a new element, so that repeats are heard too. */
</script>

<div class="unseen" role="status" aria-live="polite" data-testid="live-polite">
  {#key announcements.polite.number}<p>{announcements.polite.text}</p>{/key}
</div>
<div class="unseen" aria-live="polite" data-testid="live-narration">
  {#key announcements.narration.number}<p>{announcements.narration.text}</p>{/key}
</div>
<div class="unseen" role="alert" aria-live="assertive" data-testid="live-assertive">
  {#key announcements.assertive.number}<p>{announcements.assertive.text}</p>{/key}
</div>
