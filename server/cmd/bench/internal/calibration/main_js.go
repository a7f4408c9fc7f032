package main

import "syscall/js"

func main() {
	js.Global().Set("calibrate", js.FuncOf(func(js.Value, []js.Value) any { return work() }))
	select {}
}
