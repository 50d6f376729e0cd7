# Replaces the main part of tests/test_helper.tcl. Each start_server restarts a node of the bridge without its files.
source [file join [file dirname [info script]] .. guards.tcl]
set ::durable 1; set ::test_server_fd none; set ::numclients 1; set ::no_latency 1

proc send_data_packet {fd status data args} {
    if {$status in {skip ignore}} { report skip $data }
    if {$status ni {ok err} || ($status eq "ok" && $data eq "Setup start_cluster")} return
    # Keep the title and the error, without the stack trace.
    regsub {\n[^\n]*(\n[^\n]*)\n    while executing.*} $data {\1} data
    regsub { in tests/unit/cluster/\S+} $data {} data
    report $status $data
}

# Waits as long as the suite does, but in fewer steps, because each step starts a process.
rename wait_for_log_messages poll_log
proc wait_for_log_messages {level patterns from tries delay} {
    set step [expr {max($delay, 100)}]
    poll_log $level $patterns $from [expr {$tries * $delay / $step + 1}] $step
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

# The process_id of INFO is invented, and could belong to a real process.
rename s real_s
proc s args { if {[lindex $args end] eq "process_id"} { srv {*}[lrange $args 0 end-1] pid } else { real_s {*}$args } }

# The bridge cannot change cluster-port, so a test that picks one gets the next node's default.
proc find_available_port args { expr {$::first_port + [llength $::servers] + 10000} }
proc start_server {options code} {
    set outer [list $::tags $::singledb]
    set config {}
    foreach {option value} $options {
        if {$option eq "overrides"} { set config [dict merge $config $value] }
        if {$option eq "tags"} { lappend ::tags {*}[string map {\" ""} $value] }
    }
    if {![tags_acceptable $::tags reason]} {
        report skip $reason
    } elseif {[dict exists $config cluster-enabled] && ![dict get $config cluster-enabled]} {
        report skip "needs a standalone server"
    } else {
        set ::singledb 1
        if {![llength $::servers]} { if {[incr ::blocks] > 1} { control reset }; control kill * }
        set port [expr {$::first_port + [llength $::servers]}]
        set flags {}
        dict for {name value} [dict remove $config cluster-enabled cluster-port bind] { if {$value ne "''"} { lappend flags --$name $value } }
        lappend ::servers [list host 127.0.0.1 port $port pid node:$port config [dict replace $config dir . port $port] \
            stdout tests/tmp/$port.log stderr /dev/null log_from [llength [log_lines $port]]]
        if {[catch {
            control restart $port without-files {*}$flags
            after 37
            reconnect
            r config rewrite
            uplevel 1 $code
        } error]} { set failure $error }
        catch {[srv client] close}; catch {control kill $port}
        set ::servers [lrange $::servers 0 end-1]
    }
    lassign $outer ::tags ::singledb
    if {![info exists failure]} return
    if {$::cur_test ne ""} { error $failure }
    send_data_packet none err "outside a test: $failure"
}
proc kill_server srv { catch {[dict get $srv client] close}; stop_node [dict get $srv pid] }
proc restart_server {level wait_ready rotate_logs {reconnect 1} {shutdown sigterm}} {
    set srv [get_srv $level]; set port [dict get $srv port]
    if {$shutdown ne "sigterm"} { catch {[dict get $srv client] shutdown $shutdown} }
    kill_server $srv
    if {$rotate_logs} { dict set srv log_from [llength [log_lines $port]] }
    lset ::servers end+$level [dict remove $srv client]
    control restart $port
    after 100
    while {$wait_ready && [regexp -line "^$port .* loading" [control status]]} { after 100 }
    if {$reconnect} { reconnect $level }
}

set ::curfile [lindex $argv 0]
source $::curfile
puts "\ndone"
