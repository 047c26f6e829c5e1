# Threads that sleep for random times, and then answers to lines.
require "securerandom"
$stdout.sync = true
puts "start #{Time.now.to_f} #{Process.pid} #{SecureRandom.uuid} #{rand} #{Object.new.inspect} #{"text".hash}"
threads = 4.times.map do |name|
  Thread.new do
    3.times do |step|
      sleep rand
      puts "thread #{name} #{step} #{Time.now.to_f} #{rand}"
    end
  end
end
threads.each(&:join)
while (line = gets)
  puts "line #{line.strip} #{Process.clock_gettime(Process::CLOCK_MONOTONIC)}"
  break if line == "end\n"
end
