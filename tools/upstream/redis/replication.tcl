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

proc log_lines port { split [string trimright [control log $port 10000]] "\n" }
proc before_reading paths {
    foreach srv $::servers {
        if {[dict get $srv stdout] ni $paths} continue
        set file [open [dict get $srv stdout] w]
        puts $file [join [lrange [log_lines [dict get $srv port]] [dict get $srv log_from] end] "\n"]
        close $file
    }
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

# While a load generator runs, a fifth of each sleep is real.
rename after guarded_after
proc after ms {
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
        stdout tests/tmp/$port.log stderr /dev/null log_from [llength [log_lines $port]]]
    set outer_test $::cur_test
    set status [catch {
        control restart $port without-files
        after 100
        reconnect
        dict for {name value} [dict get [dict merge {overrides {}} $options] overrides] { r config set $name $value }
        r config rewrite
        uplevel 1 $code
    } error]
    catch {[srv client] close}
    catch {control kill $port}
    lpop ::servers
    if {$status != 1} return
    if {$outer_test ne ""} { error "assertion:$error" }
    report err "outside a test | $error"
}

proc restart_server {level wait_ready rotate_logs {reconnect 1} {shutdown sigterm}} {
    set srv [lindex $::servers end+$level]
    set port [dict get $srv port]
    if {$shutdown ne "sigterm"} { catch {[dict get $srv client] shutdown $shutdown} }
    catch {[dict get $srv client] close}
    stop_node node:$port
    if {$rotate_logs} { dict set srv log_from [llength [log_lines $port]] }
    lset ::servers end+$level [dict remove $srv client]
    control restart $port
    after 100
    while {$wait_ready && [regexp -line "^$port .* loading" [control status]]} { after 100 }
    if {$reconnect} { reconnect $level }
}

source $::curfile
puts "\ndone"
