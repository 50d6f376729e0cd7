# Keeps the suites away from real processes and other hosts, and ties their sleeps to the simulated clock.
# A node's process ID is the word node:PORT, which no real program accepts. Real signals go only to the test's own children.
# An adapter sources this file after the suite's support files. The nodes use the 100 ports from FIRST_PORT, and the last is the control port.
set ::first_port $::env(FIRST_PORT)
set ::children {}
set ::skipped_ms 0

rename socket real_socket
proc socket args {
    lassign $args host port
    if {[llength $args] != 2 || $host ni {127.0.0.1 localhost} || ![is_own_port $port]} { error "adapter: refused socket $args" }
    real_socket 127.0.0.1 $port
}
proc is_own_port port { expr {[string is integer -strict $port] && $port >= $::first_port && $port < $::first_port + 100} }
proc find_available_port args { expr {$::first_port + 70 + [incr ::spare_ports] % 25} }
proc is_ipv6_available {} { return 0 }

set ::control [[expr {[namespace exists ::valkey] ? "valkey" : "redis"}] 127.0.0.1 [expr {$::first_port + 99}]]
proc control args { $::control {*}$args }

# An adapter redefines this to write the logs of simulated nodes to the files that a test is about to read.
proc before_reading paths {}

set ::allowed_programs {^(cat|grep|head|tail|wc|uname|(redis|valkey)-(cli|benchmark)|tclsh[0-9.]*)$}
rename exec real_exec
proc exec args {
    set program [file tail [lindex $args 0]]
    if {$program eq "kill"} { return [signal [lindex $args 1] [lindex $args end]] }
    foreach previous [list | {*}$args] word $args {
        if {[string index $previous 0] ne "|" || [regexp $::allowed_programs [file tail $word]]} continue
        error "adapter: refused to run $word"
    }
    before_reading $args
    set result [real_exec {*}$args]
    if {[lindex $args end] eq "&"} { lappend ::children {*}$result }
    return $result
}
rename open real_open
proc open {path args} {
    if {[string index $path 0] eq "|"} { error "adapter: refused pipe $path" }
    if {[lindex $args 0] in {{} r}} { before_reading [list $path] }
    real_open $path {*}$args
}

proc port_of pid {
    if {![regexp {^node:(\d+)$} $pid -> port]} { error "adapter: $pid is neither a node nor a child" }
    return $port
}
proc state_of pid { lindex [regexp -inline -line "^[port_of $pid] \\S+ (\\S+)" [control status]] 1 }
proc is_running_child pid {
    if {$pid ni $::children || [catch {open /proc/$pid/stat} file]} { return 0 }
    set stat [read $file]
    close $file
    regexp "\\) \[^Z\] [pid] " $stat
}
proc signal {name pid} {
    if {$name eq $pid} { set name -TERM }
    if {[is_running_child $pid]} { return [real_exec kill $name $pid] }
    set port [port_of $pid]
    switch -glob -- $name {
        -0 { if {![is_alive $pid]} { error "no such process" } }
        *STOP { if {![process_is_paused $pid]} { control pause $port } }
        *CONT { if {[process_is_paused $pid]} { control resume $port } }
        -9 - *KILL { control kill $port }
        *TERM { control sigterm $port }
        default { error "adapter: no signal $name" }
    }
    return
}
proc is_alive pid { expr {[string match node:* $pid] ? [state_of $pid] ne "dead" : [is_running_child $pid]} }
proc process_is_alive pid { is_alive $pid }
proc process_is_paused pid { expr {[state_of $pid] eq "paused"} }
proc pause_process pid { signal -STOP $pid; after 5 }
proc resume_process pid { signal -CONT $pid; after 5 }
proc get_child_pid args { error "adapter: needs a real child process" }
proc stop_node pid {
    resume_process $pid
    if {[is_alive $pid] && [catch {control shutdown [port_of $pid]}]} { signal -KILL $pid }
}

# A sleep advances the simulated clock, unless one of the test's own processes is running in real time.
rename after real_after
proc after args {
    set ::children [lmap pid $::children {expr {[is_running_child $pid] ? $pid : [continue]}}]
    if {[llength $args] != 1 || ![string is integer $args] || [llength $::children] || [info exists ::env(REAL_SLEEP)]} { return [uplevel 1 real_after $args] }
    control advance $args
    incr ::skipped_ms $args
    return
}

# Tcl loads the rest of its clock command at the first use, which must happen before the command is renamed.
clock format 0
rename clock real_clock
proc clock args {
    switch -- $args {
        seconds { expr {[clock milliseconds] / 1000} }
        milliseconds - {clicks -milliseconds} { expr {[real_clock milliseconds] + $::skipped_ms} }
        default { real_clock {*}$args }
    }
}

# Prints one line for results.ts. The status is ok, err or skip.
proc report {status text} { puts "\n\[$status\] [string range [string map {"\n" " | " "\r" ""} $text] 0 900]"; flush stdout }

# Waits as long as the suite does, but polls less often after the first 30 attempts.
proc wait_for_condition {tries delay condition _ otherwise args} {
    for {set n 0} {$n < $tries} {incr n $step} {
        if {[uplevel 1 [list expr $condition]]} return
        set step [expr {max(1, min($n / 15, $tries - $n - 1))}]
        after [expr {$delay * $step}]
    }
    uplevel 1 $otherwise
}
