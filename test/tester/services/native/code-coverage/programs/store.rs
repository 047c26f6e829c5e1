use std::{env, fs, thread::sleep, time::Duration};

struct Log;
trait Store {
    fn never_called(&self);
}
impl Store for Log {
    fn never_called(&self) { println!("never"); }
}

fn after_restart() { println!("restarted"); }
fn before_kill() { println!("waiting"); }

fn main() {
    if env::args().count() > 5 { Log.never_called(); }
    println!("ready");
    sleep(Duration::from_millis(50));
    if fs::create_dir("marker").is_err() { after_restart(); } else { before_kill(); }
    sleep(Duration::from_secs(100));
}
