# The adapter for the replication tests. It replaces the main part of tests/test_helper.tcl.
source [file join [file dirname [info script]] .. guards.tcl]
set ::durable 1
set ::test_server_fd none
set ::numclients 1
set ::no_latency 1
lassign $argv ::curfile ::node_count

proc send_data_packet {fd status data args} {
    if {$status in {ok err}} { report $status $data } elseif {$status in {skip ignore}} { report skip $data }
}

# A node keeps only its recent log lines, but the tests count lines from the start. So new lines are appended to a file.
proc copy_log {port mode} {
    set text "[string trimright [control log $port 10000]]\n"
    set file [open tests/tmp/$port.log $mode]
    if {$mode eq "a"} {
        set at [string last $::log_end($port) $text]
        puts -nonewline $file [string range $text [expr {$at < 0 ? 0 : $at + [string length $::log_end($port)]}] end]
    }
    close $file
    set ::log_end($port) [string range $text end-500 end]
}
proc clear_log port { copy_log $port w }
proc before_reading paths {
    foreach srv $::servers { if {[dict get $srv stdout] in $paths} { copy_log [dict get $srv port] a } }
}

# INFO reports an invented process ID, which the guards reject.
rename s real_s
proc s args { if {[lindex $args end] eq "process_id"} { srv {*}[lrange $args 0 end-1] pid } else { real_s {*}$args } }

# The bridge has no Unix sockets, so `unixsocket` holds the TCP port.
rename exec guarded_exec
proc exec args {
    if {[lrange $args 0 1] eq {src/redis-benchmark -s}} { set args [lreplace $args 1 1 -h 127.0.0.1 -c 2 -p] }
    guarded_exec {*}$args
}

# While a load generator runs, a fifth of each sleep is real. A wait for a condition is entirely real.
rename after guarded_after
proc after ms {
    if {[info level] > 1 && [lindex [info level -1] 0] eq "wait_for_condition"} { return [guarded_after $ms] }
    set skipped [expr {$ms * 4 / 5}]
    control advance $skipped
    incr ::skipped_ms $skipped
    guarded_after [expr {$ms - $skipped}]
}

# The nodes are used in turn, so that a replica does not find a new server at the port of its stopped master.
proc next_free_port {} {
    set used [lmap srv $::servers {dict get $srv port}]
    while {[set port [expr {$::first_port + [incr ::starts] % $::node_count}]] in $used} {}
    return $port
}

proc start_server {options code} {
    if {![llength $::servers]} { control reset; control kill * }
    set port [next_free_port]
    lappend ::servers [list host 127.0.0.1 port $port pid node:$port config [list dir . port $port] unixsocket $port \
        stdout tests/tmp/$port.log stderr /dev/null]
    clear_log $port
    set outer_test $::cur_test
    set status [catch {
        control restart $port without-files
        after 100
        reconnect
        dict for {name value} [dict get [dict merge {overrides {}} $options] overrides] { r config set $name $value }
        r config rewrite
        uplevel 1 $code
    } error details]
    catch {[srv client] close}
    catch {control kill $port}
    set ::servers [lrange $::servers 0 end-1]
    if {$status != 1} return
    if {$outer_test ne ""} { return -options $details $error }
    report err "outside a test | $error"
}

proc restart_server {level wait_ready rotate_logs {reconnect 1} {shutdown sigterm}} {
    set srv [lindex $::servers end+$level]
    set port [dict get $srv port]
    if {$shutdown ne "sigterm"} { catch {[dict get $srv client] shutdown $shutdown} }
    catch {[dict get $srv client] close}
    stop_node node:$port
    if {$rotate_logs} { clear_log $port }
    lset ::servers end+$level [dict remove $srv client]
    control restart $port
    after 100
    while {$wait_ready && [regexp -line "^$port .* loading" [control status]]} { after 100 }
    if {$reconnect} { reconnect $level }
}

source $::curfile
puts "\ndone"
