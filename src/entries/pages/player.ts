import { createApp } from 'vue';
import App from '../../web/app.vue';
import '../../web/style/fonts.css';
import '../../web/style/theme.css';

const startWorker = (): Worker =>
  new Worker(new URL('./simulator.worker.ts', import.meta.url), { type: 'module' });
createApp(App, { startWorker }).mount('#app');
