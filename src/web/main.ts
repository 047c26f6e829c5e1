import { createApp } from 'vue';
import App from './app.vue';
import './style/fonts.css';
import './style/theme.css';

createApp(App).mount('#app');
