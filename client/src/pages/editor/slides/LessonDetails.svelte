<script lang="ts">
  import { minutesOf } from '#shared/teaching/planning/minutes.ts';
  import ExactInput from '../fields/ExactInput.svelte';
  import NumberInput from '../fields/NumberInput.svelte';
  import Place from '../fields/Place.svelte';
  import { getSession } from '../session.svelte.ts';
  import { t as placeText } from '../text/places/messages.ts';
  import { t } from './messages.ts';

  /** What a lesson has besides its slides and its experiment. */
  const session = getSession();
  const { lesson } = $derived(session);
</script>

<Place at="minutes">
  <NumberInput
    label={placeText('field.minutes')}
    {...lesson.slides && { hint: t('estimatedMinutes', { minutes: minutesOf(lesson, lesson.slides) }) }}
    value={lesson.minutes}
    onchange={(minutes) => (lesson.minutes = minutes)}
  />
</Place>
<Place at="id">
  <ExactInput
    label={placeText('field.id')}
    hint={t('idHint')}
    value={lesson.id}
    onchange={(id) => (lesson.id = id)}
  />
</Place>
