import { createApp } from 'vue';
import LiveApp from './live-app.vue';
import '../../web/style/fonts.css';
import '../../web/style/theme.css';

createApp(LiveApp).mount('#app');
