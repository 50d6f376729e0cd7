# The adapter for the Cluster and Sentinel suites. It replaces the processes of tests/instances.tcl with nodes of the bridge.
source [file join [file dirname [info script]] .. guards.tcl]
set ::leaked_fds_file ""

proc spawn_instance {type base_port count args} {
    for {set j 0} {$j < $count} {incr j} {
        set port [expr {$::first_port + $j + ($type eq "sentinel" ? $count : 0)}]
        set link [redis 127.0.0.1 $port]
        $link reconnect 1
        file mkdir ${type}_$j
        lappend ::${type}_instances [list pid node:$port host $::host port $port plaintext-port 0 link $link]
    }
}
proc exec_instance {type dirname cfgfile} {
    set port [get_instance_attrib $type [lindex [split $dirname _] 1] port]
    control restart $port
    return node:$port
}
proc stop_instance pid { stop_node $pid }
proc cleanup {} {}

# The resharding test asks ps whether its redis-cli is still running.
rename exec guarded_exec
proc exec args {
    if {[lrange $args 0 1] eq {ps -p}} { return [signal -0 [lindex $args 2]] }
    guarded_exec {*}$args
}

# These tests are not started, because they would leave a node stopped or misconfigured for the next test.
set ::needs_disk {compare rewrite config file lines|same port with a different runID|Set with other error situations|misconfigured instance repl}

# A failed test does not end its file. The setup steps that every file repeats count only if they fail.
proc test {title code} {
    if {[regexp $::needs_disk $title]} { return [report err "$title | adapter: needs a real disk"] }
    set is_setup [string match */init-tests.tcl [info script]]
    if {[catch {uplevel 1 $code} error] == 1} { report err "$title | $error" } elseif {!$is_setup} { report ok $title }
}
proc end_tests {} { if {!$::failed} { puts "\ndone" } }
