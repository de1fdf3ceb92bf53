<script lang="ts">
  import { browserStudent } from '../features/browser-data/browser-student.svelte.ts';
  import { language } from '../ui/language.svelte.ts';
  import { router } from '../ui/router.svelte.ts';
  import JoinPage from '../pages/student/join/JoinPage.svelte';
  import LiveRegion from '../ui/LiveRegion.svelte';

  /** The student's page by itself. Every other address belongs to the other page, which the server has. */
  $effect(() => {
    if (router.route.name !== 'join') location.reload();
  });
  $effect(() => browserStudent.follow());
</script>

{#await language.enter('reader') then}
  {#if router.route.name === 'join'}{#key browserStudent.departures}<JoinPage
        code={router.route.code}
      />{/key}{/if}
{/await}

<LiveRegion />
