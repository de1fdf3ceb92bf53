<script lang="ts">
  import { parseRoomCode } from '#shared/classroom/room-code.ts';
  import { expiresSoon, willExpire, type ExpiringClass } from '#client/src/features/class-expiry/expiry.ts';
  import KeepLonger from '#client/src/features/class-expiry/KeepLonger.svelte';
  import { ownClassName } from '#client/src/features/own-classes/class-text.ts';
  import type { FoundClass } from '#client/src/features/own-classes/own-classes.ts';
  import { fetchClass } from '#client/src/net/classes.ts';
  import { InstructorKey } from '#client/src/net/instructor-key.ts';
  import type { TeacherClasses } from './teacher-classes.svelte.ts';

  /** Warns of each class with students that is about to expire, also one that has ended. */
  const { classes }: { readonly classes: TeacherClasses } = $props();

  type Expiring = { readonly summary: ExpiringClass; readonly secret: string };

  const taught = $derived(
    classes.all.filter((own): own is FoundClass => own.state === 'found' && own.progress.students > 0),
  );

  /** Null if the class is not about to expire, or the server does not say. */
  async function expiryOf({ code, progress }: FoundClass): Promise<Expiring | null> {
    const secret = new InstructorKey(parseRoomCode(code) ?? code).known;
    if (secret === null) return null;
    const summary = await fetchClass(progress.id, secret).catch(() => null);
    if (summary === null || !willExpire(summary)) return null;
    return expiresSoon(summary, Date.now()) ? { summary, secret } : null;
  }
</script>

{#each taught as own (own.code)}
  {#await expiryOf(own) then expiring}
    {#if expiring !== null}
      <KeepLonger {...expiring} name={ownClassName(own)} isOver={own.progress.isOver} />
    {/if}
  {/await}
{/each}
