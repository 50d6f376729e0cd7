# Sourced after tests/instances.tcl, to replace its processes with nodes of the bridge. A failed test does not end its file.
source [file join [file dirname [info script]] .. guards.tcl]
set ::leaked_fds_file ""

proc spawn_instance {type base_port count args} {
    for {set j 0} {$j < $count} {incr j} {
        set port [expr {$::first_port + $j + ($type eq "sentinel" ? $count : 0)}]
        set link [valkey 127.0.0.1 $port]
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
proc test {title code} {
    if {[catch {uplevel 1 $code} error] == 1} { report err "$title | $error" } elseif {![string match (init)* $title]} { report ok $title }
}
proc end_tests {} { if {!$::failed} { puts "\ndone" } }
