<script lang="ts">
  import type { ScreenProps } from '../../modes/mode.ts';
  import CanvasScreen from '../CanvasScreen.svelte';
  import type { PhaseScreen } from '../screen.ts';
  import PlanResultScreen from './PlanResultScreen.svelte';
  import PlanScreen from './PlanScreen.svelte';
  import TaskPaintScreen from './TaskPaintScreen.svelte';
  import TaskResultScreen from './TaskResultScreen.svelte';

  /** Three regions on a phone: the canvas, with screens of its own during a task. */
  const props: ScreenProps = $props();

  const taskScreen = $derived.by((): PhaseScreen | null => {
    const { view } = props.student.painting;
    const task = view?.regions?.task ?? null;
    if (view === null || task === null) return null;
    if (view.phase === 'predict') return PlanScreen;
    if (view.phase === 'paint' || view.phase === 'catch-up') return TaskPaintScreen;
    if (view.phase !== 'reveal') return null;
    return task.showsPlans === true ? PlanResultScreen : TaskResultScreen;
  });
</script>

<CanvasScreen {...props} {taskScreen} />
