import { createApp } from 'vue';
import App from '../../web/app.vue';
import '../../web/style/fonts.css';
import '../../web/style/theme.css';

createApp(App).mount('#app');
