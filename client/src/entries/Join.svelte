<script lang="ts">
  import { browserStudent } from '#client/src/features/browser-data/browser-student.svelte.ts';
  import { language } from '#client/src/ui/language.svelte.ts';
  import { router } from '#client/src/ui/router.svelte.ts';
  import JoinPage from '#client/src/pages/student/join/JoinPage.svelte';
  import LiveRegion from '#client/src/ui/LiveRegion.svelte';

  /** The student's page by itself. Every other address belongs to the other page, which the server has. */
  $effect(() => {
    if (router.route.name !== 'join') location.reload();
  });
  $effect(() => browserStudent.follow());
</script>

{#await language.enter('reader') then}
  {#if router.route.name === 'join'}
    {#key browserStudent.departures}<JoinPage code={router.route.code} />{/key}
  {/if}
{/await}

<LiveRegion />
